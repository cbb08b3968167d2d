using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;

namespace Praetor.Server.Catalog;

/// <summary>
/// Validates nodes, services and checks before they are proposed, and fills in defaults. The same rules apply to
/// <c>Catalog.Register</c>, transactions and the leader's own writes. The error texts are Consul's.
/// </summary>
public static class CatalogRules
{
    /// <summary>
    /// Only a peering stream may write imported records, because this cluster's ACL rules do not refer to a peer's
    /// names.
    /// </summary>
    public static RpcError PeerNameRejected { get; } =
        RpcError.Invalid("cannot register requests with PeerName in them");

    /// <summary>Returns the completed request for the Raft log, or a validation error.</summary>
    public static RpcResult<RegisterRequest> Apply(RegisterRequest request)
    {
        if (ValidateNode(request.Node, request.ID, request.PeerName) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        if (request.Address.Length == 0 && !request.SkipNodeUpdate)
        {
            return RpcError.Invalid("Must provide address if SkipNodeUpdate is not set");
        }

        if (ValidateLengths(request.Node, request.Address) is { } tooLong)
        {
            return RpcError.Invalid(tooLong);
        }

        if (request.Service is not { } service)
        {
            return ApplyToChecks(request);
        }

        if (CatalogSizes.ValidateNames(service) is { } longer)
        {
            return RpcError.Invalid(longer);
        }

        if (Apply(service).TryGet(out var completed, out var rejection))
        {
            return ApplyToChecks(request with { Service = completed });
        }

        return rejection;
    }

    /// <summary>
    /// Returns the completed operation for the Raft log, or a validation error. Reads are not validated.
    /// </summary>
    /// <param name="operation">One operation of a transaction.</param>
    /// <param name="datacenter">The default datacenter for nodes.</param>
    public static RpcResult<TxnOp> Apply(TxnOp operation, string datacenter)
    {
        if (ValidateLengths(operation) is { } tooLong)
        {
            return RpcError.Invalid(tooLong);
        }

        switch (operation)
        {
            case { Intention: not null }:
                // A Consul server would apply the operation without an ACL check, or crash if it cannot decode it.
                return RpcError.Invalid("operations on intentions are not supported in a transaction");
            case { Node: { Verb: not TxnVerb.Get, Node: var node } write }:
                return ValidateNode(node.Name, node.ID, node.PeerName) is { } fault
                    ? RpcError.Invalid(fault)
                    : operation with
                    {
                        Node = write with
                        {
                            Node = node with { Datacenter = node.Datacenter.Length > 0 ? node.Datacenter : datacenter },
                        },
                    };
            case { Service: { Verb: not TxnVerb.Get } write }:
                return Apply(write.Service).TryGet(out var service, out var rejection)
                    ? operation with
                    {
                        Service = write with { Service = service },
                    }
                    : rejection;
            case { Check: { Verb: not TxnVerb.Get } write }:
                return write.Check.PeerName.Length > 0
                    ? PeerNameRejected
                    : operation with
                    {
                        Check = write with { Check = WithId(write.Check) },
                    };
            default:
                return operation;
        }
    }

    private static string? ValidateNode(string name, string id, string peer)
    {
        if (name.Length == 0)
        {
            return "Must provide node";
        }

        if (peer.Length > 0)
        {
            return PeerNameRejected.Text;
        }

        if (id.Length == 0)
        {
            return null;
        }

        if (id.Length != 36)
        {
            return "Bad node ID: uuid string is wrong length";
        }

        if (UuidText.IsValid(id))
        {
            return null;
        }

        return "Bad node ID: uuid is improperly formatted";
    }

    private static RpcResult<NodeService> Apply(NodeService service)
    {
        if (service.PeerName.Length > 0)
        {
            return PeerNameRejected;
        }

        if (service.Service.Length == 0)
        {
            return RpcError.Invalid("Must provide service name (Service.Service) when service ID is provided");
        }

        if (service.Address is "0.0.0.0" or "::" or "[::]")
        {
            return RpcError.Invalid("Invalid service address");
        }

        var normalized = NamedPorts.Normalize(service);
        return ServiceKindRules.ListFaults(normalized) is { Count: > 0 } faults
            ? RpcError.Invalid(MultiError.Format(faults))
            : normalized with
            {
                ID = service.ID.Length > 0 ? service.ID : service.Service,
            };
    }

    private static RpcResult<RegisterRequest> ApplyToChecks(RegisterRequest request)
    {
        if (request.Check is null && request.Checks is null)
        {
            return request;
        }

        var checks = new List<HealthCheck>();
        foreach (var check in (request.Checks ?? []).Concat(request.Check is null ? [] : [request.Check]))
        {
            if (check.PeerName.Length > 0)
            {
                return PeerNameRejected;
            }

            var completed = WithId(check) with
            {
                // Log the request's spelling, because ACL rules and older Consul servers compare names exactly.
                Node = check.Node.Length == 0 || NameCase.Same(check.Node, request.Node) ? request.Node : check.Node,
                // Derive the type only here, because checks in a transaction do not get a derived type.
                Type = check.Type.Length > 0 ? check.Type : CheckTypeNames.Detect(check.Definition),
            };
            if (CatalogSizes.ValidateNames(completed) is { } tooLong)
            {
                return RpcError.Invalid(tooLong);
            }

            if (completed.Node != request.Node)
            {
                return RpcError.Invalid(
                    $"Node '{completed.Node}' for check '{completed.CheckID}' doesn't match register request node '{request.Node}'"
                );
            }

            checks.Add(completed);
        }

        return request with
        {
            Check = null,
            Checks = checks,
        };
    }

    /// <summary>
    /// Checks only writes, so that a record which Consul has stored under a longer name can still be read and deleted.
    /// </summary>
    private static string? ValidateLengths(TxnOp operation) =>
        operation switch
        {
            { Node: { Verb: TxnVerb.Set or TxnVerb.Cas, Node: var node } } => ValidateLengths(node.Name, node.Address),
            { Service: { Verb: TxnVerb.Set or TxnVerb.Cas } write } => CatalogSizes.ValidateNames(write.Service),
            { Check: { Verb: TxnVerb.Set or TxnVerb.Cas } write } => CatalogSizes.ValidateNames(WithId(write.Check)),
            _ => null,
        };

    private static string? ValidateLengths(string node, string address) =>
        NameLength.Validate(("Node name", node), ("Node address", address));

    private static HealthCheck WithId(HealthCheck check) =>
        check.CheckID.Length > 0 ? check : check with { CheckID = check.Name };
}
