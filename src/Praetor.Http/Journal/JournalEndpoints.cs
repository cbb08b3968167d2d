using System.Globalization;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Journal;
using Praetor.Model.Rpc;

namespace Praetor.Http.Journal;

/// <summary>Serves the servers' journal at <c>/v1/praetor/journal</c>.</summary>
internal sealed class JournalEndpoints(ApiAgent agent)
{
    // Twice the longest list of prefixes.
    private const int BodyBytesMax = 64 * 1024;

    public IEnumerable<Route> Routes =>
        [
            new(
                "GET /v1/praetor/journal",
                Scope.Namespace,
                $"{Common.Read} kind name prefix node service since failing limit before values",
                ListAsync
            )
            {
                ConsulPaths = ListConsulPaths,
            },
            new("DELETE /v1/praetor/journal/kv/", Scope.Namespace, "dc recurse", PurgeAsync)
            {
                ConsulPaths = static _ => ["/v1/kv/"],
                IsExactName = static key => !key.StartsWith('/'),
            },
            new(
                "GET PUT /v1/praetor/journal/prefixes",
                Scope.Namespace,
                Common.Read,
                LargeBodies.Guard(agent, PrefixesAsync, AclAccess.Write, AclResource.Operator)
            )
            {
                ConsulPaths = static _ => ["/v1/kv/"],
            },
        ];

    private static IEnumerable<string> ListConsulPaths(QueryParameters query) =>
        (ParseSelection(query).Kinds is { Count: > 0 } kinds ? kinds : JournalKinds.All).SelectMany<string, string>(
            static kind =>
                kind switch
                {
                    JournalKinds.Key => ["/v1/kv/"],
                    JournalKinds.Node => ["/v1/catalog/nodes"],
                    JournalKinds.Service => ["/v1/catalog/service/"],
                    JournalKinds.Member or JournalKinds.Check => ["/v1/health/state/"],
                    JournalKinds.ConfigEntry => ["/v1/config/"],
                    JournalKinds.Intention => ["/v1/connect/intentions/"],
                    JournalKinds.Token => ["/v1/acl/tokens", "/v1/acl/token/"],
                    JournalKinds.Policy => ["/v1/acl/policies", "/v1/acl/policy/"],
                    JournalKinds.Role => ["/v1/acl/roles", "/v1/acl/role/"],
                    JournalKinds.AuthMethod => ["/v1/acl/auth-methods", "/v1/acl/auth-method/"],
                    JournalKinds.BindingRule => ["/v1/acl/binding-rules", "/v1/acl/binding-rule/"],
                    _ => [],
                }
        );

    private ValueTask ListAsync(ApiExchange exchange)
    {
        var (query, since, limit) = (exchange.Query, GoDuration.Zero, 0);
        var fault =
            query.Has("since") && !GoDuration.TryParse(query.Get("since"), out since, out _)
                ? "since must be a duration, such as 10m"
            : query.Has("limit")
            && !int.TryParse(query.Get("limit"), NumberStyles.None, CultureInfo.InvariantCulture, out limit)
                ? "limit must be a number"
            : null;
        var request = ParseSelection(query) with { Since = since, Limit = limit };
        return (fault ?? request.Fault()) is { } rejection
            ? exchange.RespondBadRequestAsync(rejection)
            : Reads.ReadAsync(
                exchange,
                agent,
                JournalMethods.List,
                datacenter => request with { Datacenter = datacenter },
                MetaHeaders.Set,
                static (it, reply) => it.RespondWithJsonAsync(reply.Page),
                fallsBackToStale: true
            );
    }

    private static JournalRequest ParseSelection(QueryParameters query) =>
        new()
        {
            Kinds = query.Get("kind").Split(',', JournalKinds.All.Count + 1, StringSplitOptions.RemoveEmptyEntries),
            Name = query.Get("name"),
            Prefix = query.Get("prefix"),
            Node = query.Get("node"),
            Service = query.Get("service"),
            Before = query.Get("before"),
            Failing = query.Has("failing"),
            Values = query.Has("values"),
        };

    private ValueTask PurgeAsync(ApiExchange exchange)
    {
        var request = new JournalPurgeRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Key = exchange.PathRest,
            Recurse = exchange.Query.IsOn("recurse"),
        };
        return request is { Key.IsEmpty: true, Recurse: false }
            ? exchange.RespondBadRequestAsync("Missing key name")
            : WriteAsync(exchange, JournalMethods.Purge, request);
    }

    private ValueTask PrefixesAsync(ApiExchange exchange) =>
        exchange.Method == "PUT"
            ? SetPrefixesAsync(exchange)
            : Reads.ReadAsync(
                exchange,
                agent,
                JournalMethods.GetPrefixes,
                static datacenter => new DCSpecificRequest { Datacenter = datacenter },
                MetaHeaders.Set,
                static (it, reply) => it.RespondWithJsonAsync(reply.Prefixes)
            );

    private async ValueTask SetPrefixesAsync(ApiExchange exchange)
    {
        if (await AgentRequests.DecodeBodyAsync<JournalPrefixes>(exchange, BodyBytesMax) is not { } prefixes)
        {
            return;
        }

        var request = new JournalPrefixesRequest
        {
            Datacenter = ReadOptions.GetDatacenter(exchange.Query, agent.Datacenter),
            Token = exchange.Token,
            Prefixes = prefixes,
        };
        await (
            prefixes.Fault() is { } fault
                ? exchange.RespondBadRequestAsync(fault)
                : WriteAsync(exchange, JournalMethods.SetPrefixes, request)
        );
    }

    private async ValueTask WriteAsync<TRequest>(
        ApiExchange exchange,
        RpcMethod<TRequest, EmptyReply> method,
        TRequest request
    )
    {
        var result = await agent.Server.CallAsync(method, request, exchange.Aborted);
        await exchange.RespondWithErrorOrTrueAsync(result.Error);
    }
}
