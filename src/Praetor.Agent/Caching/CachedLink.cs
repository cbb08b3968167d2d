using Praetor.Configuration;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Caching;

/// <summary>
/// The link for DNS. With <c>dns_config.use_cache</c>, nodes, the health of services and the results of prepared
/// queries are read from the agent's cache.
/// </summary>
/// <param name="inner">The link for everything else.</param>
/// <param name="cache">The agent's cache.</param>
/// <param name="config">Returns the current DNS configuration.</param>
public sealed class CachedLink(IServerLink inner, AgentCache cache, Func<DnsConfig> config) : IServerLink
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) =>
        request switch
        {
            _ when !config().UseCache => inner.CallAsync(method, request, cancellationToken),
            ServiceSpecificRequest health when method == (object)HealthMethods.ServiceNodes => ReadAsync<
                ServiceSpecificRequest,
                IndexedCheckServiceNodes,
                TReply
            >(HealthMethods.ServiceNodes, health, cancellationToken),
            NodeSpecificRequest node when method == (object)CatalogMethods.NodeServices => ReadAsync<
                NodeSpecificRequest,
                IndexedNodeServices,
                TReply
            >(CatalogMethods.NodeServices, node, cancellationToken),
            PreparedQueryExecuteRequest query when method == (object)PreparedQueryMethods.Execute => ReadAsync<
                PreparedQueryExecuteRequest,
                PreparedQueryExecuteResponse,
                TReply
            >(PreparedQueryMethods.Execute, query, cancellationToken),
            _ => inner.CallAsync(method, request, cancellationToken),
        };

    // TReply is TCached: the method was compared above.
    private async ValueTask<RpcResult<TReply>> ReadAsync<TRequest, TCached, TReply>(
        RpcMethod<TRequest, TCached> method,
        TRequest request,
        CancellationToken cancellationToken
    )
        where TRequest : QueryOptions
        where TCached : QueryMeta
    {
        // The other replies age only during an outage of the servers, in which DNS must keep responding.
        var ageMax = request is PreparedQueryExecuteRequest ? config().CacheMaxAge : default;
        var cacheRequest = (TRequest)(request with { UseCache = true, MaxAge = ageMax });
        var cached = await cache.ReadAsync(method, cacheRequest, cancellationToken);
        return (RpcResult<TReply>)(object)cached.Result;
    }
}
