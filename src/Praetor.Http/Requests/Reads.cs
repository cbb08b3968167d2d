using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Agent.Caching;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Model.Rpc;

namespace Praetor.Http.Requests;

/// <summary>
/// The steps of every read endpoint: parse the options, call the server, set the headers and write the response.
/// </summary>
internal static class Reads
{
    /// <summary>Calls an RPC method, and responds with its reply.</summary>
    /// <param name="exchange">The request.</param>
    /// <param name="agent">The agent that makes the call.</param>
    /// <param name="method">The server's method.</param>
    /// <param name="request">The request without its options, given the datacenter it is for.</param>
    /// <param name="headers">Sets the headers for the response's index and freshness.</param>
    /// <param name="response">Writes the response.</param>
    /// <param name="marksErrors">
    /// Whether error responses get these headers too. For example, Consul omits them for service health.
    /// </param>
    /// <param name="fallsBackToStale">Whether to retry as a stale read when there is no leader.</param>
    /// <param name="isAlwaysCached">Whether to use the agent's cache even without <c>?cached</c>.</param>
    public static async ValueTask ReadAsync<TRequest, TReply>(
        ApiExchange exchange,
        ApiAgent agent,
        RpcMethod<TRequest, TReply> method,
        Func<string, TRequest> request,
        Action<IHeaderDictionary, QueryMeta> headers,
        Func<ApiExchange, TReply, ValueTask> response,
        bool marksErrors = true,
        bool fallsBackToStale = false,
        bool isAlwaysCached = false
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var requested = options.With(agent.Agent.Config.Http, exchange).ApplyTo(request(options.Datacenter));
        if (isAlwaysCached)
        {
            requested = (TRequest)(requested with { UseCache = true });
        }

        var result = await RequestAsync(exchange, agent, method, requested);
        if (
            fallsBackToStale
            && result.Error?.Kind == RpcErrorKind.LeaderUnavailable
            && requested is { AllowStale: false, RequireConsistent: false }
        )
        {
            result = await RequestAsync(exchange, agent, method, (TRequest)(requested with { AllowStale = true }));
        }

        if (!result.TryGet(out var reply, out var error))
        {
            if (marksErrors)
            {
                MetaHeaders.SetUnknown(exchange.Headers);
            }

            await exchange.RespondWithErrorAsync(error);
            return;
        }

        headers(exchange.Headers, reply);
        await response(exchange, reply);
    }

    /// <summary>
    /// Asks the agent's cache if the client allows it and the method has one, and a server otherwise.
    /// </summary>
    public static async ValueTask<RpcResult<TReply>> RequestAsync<TRequest, TReply>(
        ApiExchange exchange,
        ApiAgent agent,
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta
    {
        if (request.UseCache && AgentCache.Serves(method))
        {
            var cached = await agent.Agent.Cache.ReadAsync(method, request, exchange.Aborted);
            MetaHeaders.SetCache(exchange.Headers, cached);
            exchange.Keep(method, cached.Result);
            return cached.Result;
        }

        var result = await agent.Server.CallAsync(method, request, exchange.Aborted);
        exchange.Keep(method, result);

        // Consul's servers leave the level to the agent.
        return result.TryGet(out var response, out _) && response.ConsistencyLevel.Length == 0
            ? (TReply)(response with { ConsistencyLevel = request.ConsistencyLevel })
            : result;
    }

    /// <summary>Runs a catalog or health read, whose response also reports the effective consistency.</summary>
    public static ValueTask ReadCatalogAsync<TRequest, TReply>(
        ApiExchange exchange,
        ApiAgent agent,
        RpcMethod<TRequest, TReply> method,
        Func<string, TRequest> request,
        Func<ApiExchange, TReply, ValueTask> response,
        bool marksErrors = true
    )
        where TRequest : QueryOptions
        where TReply : QueryMeta =>
        ReadAsync(exchange, agent, method, request, MetaHeaders.SetWithConsistency, response, marksErrors);

    /// <summary>
    /// Runs a read whose reply has no index. It never uses the agent's cache, and sets no headers for freshness.
    /// </summary>
    public static async ValueTask ReadDirectAsync<TReply>(
        ApiExchange exchange,
        ApiAgent agent,
        RpcMethod<DCSpecificRequest, TReply> method,
        Func<ApiExchange, TReply, ValueTask> response
    )
    {
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var rejection))
        {
            await exchange.RespondBadRequestAsync(rejection);
            return;
        }

        var request = options.ApplyTo(new DCSpecificRequest { Datacenter = options.Datacenter });
        var result = await agent.Server.CallAsync(method, request, exchange.Aborted);
        await (
            result.TryGet(out var reply, out var error)
                ? response(exchange, reply)
                : exchange.RespondWithErrorAsync(error)
        );
    }

    /// <summary>The pairs of <c>?node-meta=key:value</c>; null when there are none.</summary>
    public static IReadOnlyDictionary<string, string>? NodeMeta(QueryParameters query)
    {
        SortedList<string, string>? pairs = null;
        foreach (var pair in query.All("node-meta"))
        {
            var colon = pair.IndexOf(':', StringComparison.Ordinal);
            pairs ??= new SortedList<string, string>(StringComparer.Ordinal);
            pairs[colon < 0 ? pair : pair[..colon]] = colon < 0 ? "" : pair[(colon + 1)..];
        }

        return pairs;
    }

    /// <summary>
    /// Parses <c>?near=</c>, the node for sorting by distance. <c>_agent</c> means this agent's node.
    /// </summary>
    public static QuerySource Near(QueryParameters query, ApiAgent agent) =>
        query.Get("near") is { Length: > 0 } near
            ? new QuerySource
            {
                Datacenter = ReadOptions.GetDatacenter(query, agent.Datacenter),
                Node = near == "_agent" ? agent.NodeName : near,
            }
            : QuerySource.Empty;

    /// <summary>Writes a record, or null.</summary>
    public static void WriteOrNull<T>(Utf8JsonWriter json, T? record)
        where T : class, IJsonRecord<T>
    {
        if (record is null)
        {
            json.WriteNullValue();
        }
        else
        {
            record.WriteJson(json);
        }
    }
}
