using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Model.Diagnosis;
using Praetor.ServerCalls.Readers;

namespace Praetor.Http.Readers;

/// <summary>Which clients ask for a key or a service: <c>/v1/praetor/readers</c>.</summary>
internal sealed class ReaderEndpoints(ApiAgent agent)
{
    // Enough for the name and version of a client library.
    private const int ProgramLengthMax = 64;

    private readonly AgentPermissions _permissions = new(agent);

    public IEnumerable<Route> Routes =>
        [
            new("GET /v1/praetor/readers", Scope.Namespace, "key service", ListAsync)
            {
                ConsulPaths = static query => [query.Has("key") ? "/v1/kv/" : "/v1/health/service/"],
            },
        ];

    /// <summary>Wraps a route to record its readers, if it serves KV entries or service instances.</summary>
    public Route Recording(Route route) =>
        route.Pattern switch
        {
            "/v1/kv/" => Recording(route, ReadSubject.Key),
            "/v1/health/service/" or "/v1/health/connect/" or "/v1/catalog/service/" or "/v1/catalog/connect/" =>
                Recording(route, ReadSubject.Service),
            _ => route,
        };

    public static ClientRead CreateRead(ApiExchange exchange, ReadSubject subject, ByteString name)
    {
        var program = exchange.RequestHeaders.UserAgent.ToString();
        return new(
            subject,
            name,
            ReaderEntry.Http,
            exchange.ClientAddress,
            program[..Math.Min(program.Length, ProgramLengthMax)]
        );
    }

    /// <summary>A request is recorded when it arrives, so that a blocking query is listed while it waits.</summary>
    private Route Recording(Route route, ReadSubject subject) =>
        route with
        {
            Handler = exchange =>
            {
                if (exchange.Method == "GET" && !exchange.Query.Has("keys"))
                {
                    var read = CreateRead(
                        exchange,
                        subject == ReadSubject.Key && exchange.Query.Has("recurse") ? ReadSubject.Prefix : subject,
                        exchange.PathRest
                    );
                    agent.Process.Reads.Add(read, exchange.Query.Has("index"));
                }

                return route.Handler(exchange);
            },
        };

    private async ValueTask ListAsync(ApiExchange exchange)
    {
        var (resource, name) = exchange.Query.Has("key")
            ? (AclResource.Key, exchange.Query.Get("key"))
            : (AclResource.Service, exchange.Query.Get("service"));
        if (name.Length == 0)
        {
            await exchange.RespondBadRequestAsync("Missing key or service");
        }
        else if (
            await _permissions.MayAsync(exchange, AclResource.Agent, AclAccess.Read)
            && await _permissions.MayAsync(exchange, resource, AclAccess.Read, name)
            && await _permissions.ResolveAsync(exchange) is { } permissions
        )
        {
            var request = new ReaderRequest
            {
                IsKey = resource == AclResource.Key,
                Name = name,
                Token = exchange.Token,
                AllowStale = true,
            };
            await exchange.RespondWithJsonAsync(
                await agent.Process.ReadersAsync(request, permissions, exchange.Aborted)
            );
        }
    }
}
