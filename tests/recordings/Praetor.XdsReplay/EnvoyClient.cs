using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.HttpConnectionManager.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Envoy.Service.Discovery.V3;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;

namespace Praetor.XdsReplay;

/// <summary>
/// Asks as Envoy does: for clusters, for their load assignments and secrets before it acknowledges them, for
/// listeners once all those have come, and for the routes and secrets of listeners.
/// </summary>
public sealed class EnvoyClient(XdsCall call, Node node)
{
    // For each cluster and listener, the names of its load assignment, routes and secrets.
    private readonly Dictionary<(ResourceType Child, string ParentType, string Parent), string[]> _children = [];
    private readonly HashSet<string> _missing = [];
    private bool _hasClusters;
    private bool _wantsListeners;

    public Task BeginAsync() => call.SendAsync(new() { TypeUrl = ResourceType.Cluster.Url(), Node = node });

    /// <summary>Whether it uses resources of this name: all clusters and listeners, and what those name.</summary>
    public bool Wants(string typeUrl, string name) =>
        ResourceTypes.Find(typeUrl) is not { } type
        || type is ResourceType.Cluster or ResourceType.Listener
        || Wanted(type).Contains(name);

    /// <summary>Replies to a response.</summary>
    public async Task RespondAsync(DeltaDiscoveryResponse response, bool rejects = false)
    {
        var reply = new DeltaDiscoveryRequest { TypeUrl = response.TypeUrl, ResponseNonce = response.Nonce };
        var type = ResourceTypes.Find(response.TypeUrl);

        // The secrets of a rejected response are needed to compare it with the recording.
        if (type is ResourceType.Cluster or ResourceType.Listener)
        {
            await FollowAsync(response, ResourceType.Secret, ListSecrets);
        }

        if (rejects)
        {
            reply.ErrorDetail = new() { Code = 13, Message = "rejected by the replay" };
            await call.SendAsync(reply);
            return;
        }

        switch (type)
        {
            case ResourceType.Cluster:
                _hasClusters = true;
                await FollowAsync(
                    response,
                    ResourceType.Assignment,
                    static it => ListAssignments(it.Resource_.Unpack<Cluster>())
                );
                break;
            case ResourceType.Listener:
                await FollowAsync(
                    response,
                    ResourceType.Route,
                    static it => ListRoutes(it.Resource_.Unpack<Listener>())
                );
                break;
            case ResourceType.Assignment or ResourceType.Secret:
                _missing.ExceptWith(response.Resources.Select(static it => it.Name).Concat(response.RemovedResources));
                break;
        }

        await call.SendAsync(reply);
        if (_hasClusters && !_wantsListeners && _missing.Count == 0)
        {
            _wantsListeners = true;
            await call.SendAsync(new() { TypeUrl = ResourceType.Listener.Url() });
        }
    }

    private async Task FollowAsync(
        DeltaDiscoveryResponse response,
        ResourceType child,
        Func<Resource, string[]> childrenOf
    )
    {
        var before = Wanted(child);
        response.Resources.ToList().ForEach(it => _children[(child, response.TypeUrl, it.Name)] = childrenOf(it));
        response.RemovedResources.ToList().ForEach(name => _children.Remove((child, response.TypeUrl, name)));
        var after = Wanted(child);
        if (!before.SetEquals(after))
        {
            _missing.UnionWith(child != ResourceType.Route ? after.Except(before) : []);
            _missing.ExceptWith(before.Except(after));
            await call.SendAsync(
                new()
                {
                    TypeUrl = child.Url(),
                    ResourceNamesSubscribe = { after.Except(before) },
                    ResourceNamesUnsubscribe = { before.Except(after) },
                }
            );
        }
    }

    internal HashSet<string> Wanted(ResourceType child) =>
        [.. _children.Where(it => it.Key.Child == child).SelectMany(static it => it.Value)];

    private static string[] ListAssignments(Cluster cluster) =>
        cluster.Type == Cluster.Types.DiscoveryType.Eds ? [cluster.Name] : [];

    private static string[] ListSecrets(Resource resource)
    {
        if (resource.Resource_.TryUnpack<Listener>(out var listener))
        {
            return [.. ListenerStyle.ListChains(listener).SelectMany(TlsContexts.ListSecrets)];
        }

        var socket = resource.Resource_.Unpack<Cluster>().TransportSocket;
        return socket?.TypedConfig?.TryUnpack<UpstreamTlsContext>(out var tls) == true
            ? [.. TlsContexts.ListSecrets(tls.CommonTlsContext)]
            : [];
    }

    private static string[] ListRoutes(Listener listener) =>
        [
            .. from chain in listener.FilterChains.Append(listener.DefaultFilterChain ?? new())
            from filter in chain.Filters
            where filter.TypedConfig?.Is(HttpConnectionManager.Descriptor) == true
            let routes = filter.TypedConfig.Unpack<HttpConnectionManager>().Rds?.RouteConfigName
            where routes is not null
            select routes,
        ];
}
