using System.Text.Json;
using Microsoft.AspNetCore.Http;
using Praetor.Agent.Caching;
using Praetor.Foundation.Wire;
using Praetor.Http.Exchanges;
using Praetor.Model.Rpc;

namespace Praetor.Http.Requests;

/// <summary>
/// The steps of every endpoint that reads: parse the options, call the server, set the headers, write the answer.
/// </summary>
internal static class Reads
{
    /// <summary>Calls a method of a server and answers with its reply.</summary>
    /// <param name="exchange">The request.</param>
    /// <param name="agent">The agent, whose server answers.</param>
    /// <param name="method">The server's method.</param>
    /// <param name="request">The request without its options, given the datacenter it is for.</param>
    /// <param name="headers">Sets the headers for the answer's index and freshness.</param>
    /// <param name="response">Writes the answer.</param>
    /// <param name="marksErrors">
    /// Whether errors have these headers too; Consul's health queries of services do without.
    /// </param>
    /// <param name="fallsBackToStale">Whether any server may answer when there is no leader.</param>
    /// <param name="isAlwaysCached">Whether the agent's cache answers also without <c>?cached</c>.</param>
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
        if (!ReadOptions.TryRead(exchange, agent.Datacenter, out var options, out var refusal))
        {
            await exchange.RespondBadRequestAsync(refusal);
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

    /// <summary>The same for the catalog and health, whose answers name their consistency.</summary>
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
    /// The node by whose distance an answer is sorted: <c>?near=</c>, where <c>_agent</c> is this agent's node.
    /// </summary>
    public static QuerySource Near(QueryParameters query, ApiAgent agent) =>
        query.Get("near") is { Length: > 0 } near
            ? new QuerySource { Datacenter = agent.Datacenter, Node = near == "_agent" ? agent.NodeName : near }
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
