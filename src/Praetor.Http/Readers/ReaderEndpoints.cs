using System.Text.Json;
using Praetor.Acl.Authorizer;
using Praetor.Http.Agent;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;

namespace Praetor.Http.Readers;

/// <summary>Which clients of this agent's HTTP API ask for a key or a service: <c>/v1/praetor/readers</c>.</summary>
internal sealed class ReaderEndpoints(ApiAgent agent)
{
    // Enough for the name and version of a client library.
    private const int ProgramLengthMax = 64;

    private readonly AgentRights _rights = new(agent);
    private readonly RecentReads _reads = new(agent.Agent.Time);

    public IEnumerable<Route> Routes => [new Route("/v1/praetor/readers", ["GET"], ListAsync)];

    /// <summary>The same route, which records its requests if they are for keys or for the instances of a service.</summary>
    public Route Recording(Route route) =>
        route.Pattern switch
        {
            "/v1/kv/" => Recording(route, AclResource.Key),
            "/v1/health/service/" or "/v1/health/connect/" or "/v1/catalog/service/" or "/v1/catalog/connect/" =>
                Recording(route, AclResource.Service),
            _ => route,
        };

    /// <summary>A request is recorded when it arrives, so that a blocking query is listed while it waits.</summary>
    private Route Recording(Route route, AclResource resource) =>
        route with
        {
            Handler = exchange =>
            {
                if (exchange.Method == "GET" && !exchange.Query.Has("keys"))
                {
                    var program = exchange.RequestHeaders.UserAgent.ToString();
                    var read = new ClientRead(
                        resource,
                        exchange.PathRest,
                        resource == AclResource.Key && exchange.Query.Has("recurse"),
                        exchange.ClientAddress,
                        program[..Math.Min(program.Length, ProgramLengthMax)]
                    );
                    _reads.Add(read, exchange.Query.Has("index"));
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
            await exchange.AnswerBadRequestAsync("Missing key or service");
        }
        else if (
            await _rights.MayAsync(exchange, AclResource.Agent, AclAccess.Read)
            && await _rights.MayAsync(exchange, resource, AclAccess.Read, name)
        )
        {
            var json = exchange.BeginJson();
            Write(json, resource, name);
            await exchange.EndJsonAsync(json);
        }
    }

    private void Write(Utf8JsonWriter json, AclResource resource, string name)
    {
        json.WriteStartObject();
        json.WriteString("Node", agent.NodeName);
        json.WriteBoolean("Complete", _reads.IsComplete(name));
        json.WriteStartArray("Readers");
        foreach (var (read, last) in _reads.Of(resource, name))
        {
            json.WriteStartObject();
            json.WriteString("Address", read.Client?.ToString() ?? "");
            json.WriteString("Program", read.Program);
            json.WriteString("Prefix", read.IsPrefix ? read.Name.ToString() : null);
            json.WriteString("Time", last.Time);
            json.WriteBoolean("Blocking", last.IsBlocking);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }
}
