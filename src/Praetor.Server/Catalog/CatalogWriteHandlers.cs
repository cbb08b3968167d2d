using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.ExternalChecks;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Catalog;

namespace Praetor.Server.Catalog;

/// <summary>Changes of the catalog: <c>Catalog.Register</c> and <c>Catalog.Deregister</c>.</summary>
internal sealed class CatalogWriteHandlers(Proposals proposals, StateStore store, RecordLocks locks)
{
    public void AddTo(MethodTable table)
    {
        table.Add(CatalogMethods.Register, ServedBy.Leader, RegisterAsync);
        table.Add(CatalogMethods.Deregister, ServedBy.Leader, DeregisterAsync);
    }

    private async ValueTask<RpcResult<EmptyReply>> RegisterAsync(
        RegisterRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!CatalogRules.Apply(request).TryGet(out var completed, out var fault))
        {
            return fault;
        }

        var permissions = GetPermissions(caller);
        if (permissions.Register(completed) is { } denial)
        {
            return denial;
        }

        // A request without node:write is allowed only because it does not change the node. That must still be true
        // when the request is applied.
        if (permissions.WriteNode(completed.Node) is not null)
        {
            if (completed is { Service: null, Checks: null or [] })
            {
                return EmptyReply.Empty;
            }

            completed = completed with { SkipNodeUpdate = true };
        }

        using var hold = await locks.LockAsync(
            ListRecordKeys(completed, permissions),
            caller,
            () => GetPermissions(caller).Register(completed)
        );
        if (hold.Denial is { } since)
        {
            return since;
        }

        if (FindUnknownService(completed) is { } unknown)
        {
            return RpcError.Invalid(unknown);
        }

        return await ProposeAsync(ExternalCatalog.KeepResults(completed, store.View()), caller);
    }

    /// <summary>
    /// Proposes a registration. If the state quota is exceeded, a health change is stored without the check's output.
    /// </summary>
    private async ValueTask<RpcResult<EmptyReply>> ProposeAsync(RegisterRequest request, Caller caller)
    {
        var checks = request.Checks ?? [];
        var excess = CatalogLimits.Validate(
            store.View(),
            request.Service is { } service ? [(request.Node, service)] : [],
            checks,
            GetPermissions(caller).ChangesNode(request) ? [RegisteredNode.From(request)] : []
        );
        if (excess is not null)
        {
            return RpcError.Invalid(excess);
        }

        // The records stay locked until the log entry is applied, even if the client disconnects.
        var result = await proposals.ProposeAsync(MessageType.Register, request, caller.Author, CancellationToken.None);
        if (result.Error?.Code != RpcErrorCode.QuotaExceeded)
        {
            return result;
        }

        return checks.Any(static it => it.Output.Length > 0) && checks.Any(ChangesHealth)
            ? await ProposeAsync(
                request with
                {
                    Checks = [.. checks.Select(static it => it with { Output = "" })],
                },
                caller
            )
            : result;
    }

    private bool ChangesHealth(HealthCheck check) =>
        store.View().FindCheck(check.Node, check.CheckID, peer: "") is { } stored && stored.Status != check.Status;

    private async ValueTask<RpcResult<EmptyReply>> DeregisterAsync(
        DeregisterRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (request.Node.Length == 0)
        {
            return RpcError.Invalid("Must provide node");
        }

        if (request.PeerName.Length > 0)
        {
            return CatalogRules.PeerNameRejected;
        }

        if (GetPermissions(caller).Deregister(request) is { } denial)
        {
            return denial;
        }

        using var hold = await locks.LockAsync(
            ListRecordKeys(request),
            caller,
            () => GetPermissions(caller).Deregister(request)
        );
        return hold.Denial
            ?? await proposals.ProposeAsync(MessageType.Deregister, request, caller.Author, CancellationToken.None);
    }

    private CatalogWritePermissions GetPermissions(Caller caller) => new(caller.Permissions, store.View());

    // Evaluated lazily, because the keys are not needed if ACLs are disabled.
    private static IEnumerable<RecordKey> ListRecordKeys(RegisterRequest request, CatalogWritePermissions permissions)
    {
        var node = permissions.ChangesNode(request) ? RecordKey.ForNode(request.Node, request.ID) : [];
        RecordKey[] service = request.Service is { ID: var id } ? [RecordKey.ForService(request.Node, id)] : [];
        foreach (var record in node.Concat(service).Concat((request.Checks ?? []).SelectMany(RecordKey.ForCheck)))
        {
            yield return record;
        }
    }

    private static RecordKey[] ListRecordKeys(DeregisterRequest request) =>
        request.ServiceID.Length > 0 ? [RecordKey.ForService(request.Node, request.ServiceID)]
        : request.CheckID.Length > 0 ? [RecordKey.ForCheck(request.Node, request.CheckID)]
        : RecordKey.ForNode(request.Node, "");

    /// <summary>
    /// Returns an error text for the first check whose service is in neither the request nor the catalog, or null.
    /// </summary>
    private string? FindUnknownService(RegisterRequest request)
    {
        foreach (var check in request.Checks ?? [])
        {
            if (
                check.ServiceID.Length > 0
                && check.ServiceID != request.Service?.ID
                && !IsKnown(request.Node, check.ServiceID)
            )
            {
                return $"Unknown service ID '{check.ServiceID}' for check ID '{check.CheckID}'";
            }
        }

        return null;
    }

    private bool IsKnown(string node, string service) => store.View().FindService(node, service, peer: "") is not null;
}
