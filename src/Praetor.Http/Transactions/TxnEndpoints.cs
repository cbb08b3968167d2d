using Microsoft.AspNetCore.Http;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Catalog;
using Praetor.Model.Json;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;

namespace Praetor.Http.Transactions;

/// <summary>Several operations as one: <c>/v1/txn</c>.</summary>
internal sealed class TxnEndpoints(ApiSettings settings, ApiAgent agent)
{
    public IEnumerable<Route> Routes =>
        [
            // A small transaction can read a large tree.
            new(
                "PUT /v1/txn",
                Scope.DefaultNamespace,
                Common.Read,
                LargeBodies.Guard(
                    agent,
                    ApplyAsync,
                    AclAccess.Read,
                    AclResource.Key,
                    AclResource.Node,
                    AclResource.Service
                )
            )
            {
                Admission = Admission.OwnSlots,
            },
        ];

    private long BodySizeMax => Math.Max(settings.TxnBodySizeMax, settings.KvValueSizeMax);

    private async ValueTask ApplyAsync(ApiExchange exchange)
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var body = await exchange.ReadBodyAsync(BodySizeMax);
        if (body.Bytes is null)
        {
            await exchange.RespondWithTextAsync(
                StatusCodes.Status413PayloadTooLarge,
                BodyLimit.Rejection(body, BodySizeMax, "txn_max_req_len")
            );
            return;
        }

        IReadOnlyList<ApiTxnOp> sent;
        try
        {
            sent = GoJson.DecodeList<ApiTxnOp>(body.Bytes, "api.TxnOps") ?? [];
        }
        catch (JsonFormatException bad)
        {
            await exchange.RespondBadRequestAsync($"Failed to parse body: {bad.Message}");
            return;
        }

        if (ValidateSize(sent) is { } excess)
        {
            await exchange.RespondWithTextAsync(StatusCodes.Status413PayloadTooLarge, SizeLimits.Reject(excess));
            return;
        }

        if (sent.Any(static it => Route.IsForeign(it.KV?.Namespace) || Route.IsForeign(it.KV?.Partition)))
        {
            await exchange.RespondBadRequestAsync(
                "Namespaces and partitions are a Consul Enterprise feature. Omit Namespace and "
                    + "Partition from the KV operations"
            );
            return;
        }

        IReadOnlyList<TxnOp> operations = [.. sent.Select(ToOperation).OfType<TxnOp>()];
        if (operations.Select(ValidateTtl).FirstOrDefault(static it => it is not null) is { } fault)
        {
            await exchange.RespondBadRequestAsync(fault);
            return;
        }

        await (
            operations.Any(TxnOp.IsWrite)
                ? WriteAsync(exchange, options, operations)
                : ReadAsync(exchange, options, operations)
        );
    }

    private async ValueTask WriteAsync(ApiExchange exchange, ReadOptions options, IReadOnlyList<TxnOp> operations)
    {
        var request = new TxnRequest
        {
            Datacenter = options.Datacenter,
            Token = options.Token,
            Ops = operations,
        };
        var result = await agent.Server.CallAsync(TxnMethods.Apply, request, exchange.Aborted);
        exchange.Keep(TxnMethods.Apply, result);
        await (
            !result.TryGet(out var response, out var error) ? exchange.RespondWithErrorAsync(error)
            : response is { Results: { } results, Errors: null } ? TxnJson.RespondAsync(exchange, results, meta: null)
            : exchange.RespondWithJsonAsync(response, RecordOutcome(exchange, response.Errors))
        );
    }

    private async ValueTask ReadAsync(ApiExchange exchange, ReadOptions options, IReadOnlyList<TxnOp> operations)
    {
        var request = options.ApplyTo(new TxnReadRequest { Datacenter = options.Datacenter, Ops = operations });
        var result = await agent.Server.CallAsync(TxnMethods.Read, request, exchange.Aborted);
        exchange.Keep(TxnMethods.Read, result);
        if (!result.TryGet(out var response, out var error))
        {
            await exchange.RespondWithErrorAsync(error);
            return;
        }

        MetaHeaders.SetLeaderContact(exchange.Headers, response);
        MetaHeaders.SetFiltered(exchange.Headers, response.ResultsFilteredByAcls);
        response = response with { ConsistencyLevel = "" };
        await (
            response is { Results: { } results, Errors: null }
                ? TxnJson.RespondAsync(exchange, results, response)
                : exchange.RespondWithJsonAsync(response, RecordOutcome(exchange, response.Errors))
        );
    }

    private string? ValidateSize(IReadOnlyList<ApiTxnOp> sent)
    {
        if (sent.Count > SizeLimits.Requests.TxnOperations)
        {
            return $"Transaction contains too many operations ({sent.Count} > {SizeLimits.Requests.TxnOperations})";
        }

        foreach (var operation in sent)
        {
            if (operation.KV is { Value: { } value } kv && value.Length > settings.KvValueSizeMax)
            {
                return $"Value for key {GoQuote.Quote(kv.Key.Span)} is too large ({value.Length} > {settings.KvValueSizeMax} bytes)";
            }
        }

        return null;
    }

    private static string? ValidateTtl(TxnOp operation) =>
        operation.KV is { } kv ? KvTtl.Validate(kv.Verb, kv.Entry, kv.Ttl) : null;

    /// <summary>Notes the first operation that was denied, and returns the status.</summary>
    private static int RecordOutcome(ApiExchange exchange, IReadOnlyList<TxnError>? errors)
    {
        exchange.Denial = errors
            ?.Select(error => RpcError.FromRejection(error.What))
            .FirstOrDefault(error => error.Kind == RpcErrorKind.PermissionDenied);
        return errors is { Count: > 0 } ? StatusCodes.Status409Conflict : StatusCodes.Status200OK;
    }

    /// <summary>Converts an operation to its RPC form. Returns null for an empty operation.</summary>
    private static TxnOp? ToOperation(ApiTxnOp sent) =>
        sent switch
        {
            { KV: { } kv } => new TxnOp
            {
                KV = new TxnKvOp
                {
                    Verb = kv.Verb,
                    Ttl = kv.Ttl,
                    Entry = new DirEntry
                    {
                        Key = kv.Key,
                        Value = kv.Value is { Length: > 0 } ? kv.Value : null,
                        Flags = kv.Flags,
                        Session = kv.Session,
                        ExpiresAt = kv.ExpiresAt,
                        ModifyIndex = kv.Index,
                    },
                },
            },
            { Node: { } node } => new TxnOp
            {
                Node = new TxnNodeOp { Verb = node.Verb, Node = node.Node },
            },
            { Service: { } service } => new TxnOp
            {
                Service = new TxnServiceOp
                {
                    Verb = service.Verb,
                    Node = service.Node,
                    Service = NamedPorts.Normalize(ToInstance(service.Service)),
                },
            },
            { Check: { } check } => new TxnOp
            {
                Check = new TxnCheckOp { Verb = check.Verb, Check = ToCheck(check.Check) },
            },
            _ => null,
        };

    private static NodeService ToInstance(Model.Services.AgentService service) =>
        NodeService.Empty with
        {
            Kind = service.Kind,
            ID = service.ID,
            Service = service.Service,
            Tags = service.Tags,
            Meta = service.Meta,
            Port = service.Port,
            Ports = service.Ports,
            Address = service.Address,
            SocketPath = service.SocketPath,
            TaggedAddresses = service.TaggedAddresses,
            Weights = service.Weights,
            EnableTagOverride = service.EnableTagOverride,
            Locality = service.Locality,
            Proxy = service.Proxy?.ToConfig() ?? NodeService.Empty.Proxy,
            Connect = new ServiceConnect { Native = service.Connect?.Native ?? false },
            CreateIndex = service.CreateIndex,
            ModifyIndex = service.ModifyIndex,
        };

    private static HealthCheck ToCheck(Model.Services.AgentHealthCheck check) =>
        new()
        {
            Node = check.Node,
            CheckID = check.CheckID,
            Name = check.Name,
            Status = check.Status,
            Notes = check.Notes,
            Output = check.Output,
            ServiceID = check.ServiceID,
            ServiceName = check.ServiceName,
            ServiceTags = check.ServiceTags,
            Type = check.Type,
            ExposedPort = check.ExposedPort,
            Definition = ToDefinition(check.Definition),
            CreateIndex = check.CreateIndex,
            ModifyIndex = check.ModifyIndex,
        };

    private static HealthCheckDefinition ToDefinition(Model.Services.AgentHealthCheckDefinition definition) =>
        new()
        {
            Interval = definition.Interval,
            Timeout = definition.Timeout,
            DeregisterCriticalServiceAfter = definition.DeregisterCriticalServiceAfter,
            Http = definition.Http,
            Header = definition.Header,
            Method = definition.Method,
            Body = definition.Body,
            TlsServerName = definition.TlsServerName,
            TlsSkipVerify = definition.TlsSkipVerify,
            Tcp = definition.Tcp,
            TcpUseTls = definition.TcpUseTls,
            Udp = definition.Udp,
            Grpc = definition.Grpc,
            GrpcUseTls = definition.GrpcUseTls,
            OSService = definition.OSService,
            SessionName = definition.SessionName,
        };
}
