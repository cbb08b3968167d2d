using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.ConfigEntries;

/// <summary>
/// Merges configuration entries into the proxies and gateways that one request has found and may read, for clients that
/// ask for it (<c>merge-central-config</c>). The index becomes that of the entries where they changed later.
/// </summary>
internal sealed class CentralConfigQuery
{
    // An override without settings is work too, and adds nothing to the reply.
    private const int OverrideBytes = 32;

    private long _bytesLeft;

    /// <summary>The answer of the request; an error if the last merge was cut off at its limit.</summary>
    public async ValueTask<RpcResult<TReply>> UnlessCutOffAsync<TReply>(ValueTask<RpcResult<TReply>> responding)
    {
        var response = await responding;
        return _bytesLeft < 0
            ? RpcError.Invalid(
                SizeLimits.Reject(
                    $"The central settings of these proxies are longer than {SizeLimits.Proxies.CentralResponseBytes} bytes in sum"
                )
            )
            : response;
    }

    public Indexed<IReadOnlyList<ServiceNode>> Merge(
        Indexed<IReadOnlyList<ServiceNode>> found,
        StateView view,
        WatchSet? watch
    ) =>
        MergeEach(
            found,
            instance =>
                Merge(view, watch, instance.ServiceKind, instance.ServiceName, instance.ServiceProxy)
                    is var (index, proxy)
                    ? (index, instance with { ServiceProxy = proxy })
                    : (0, instance)
        );

    public Indexed<IReadOnlyList<CheckServiceNode>> Merge(
        Indexed<IReadOnlyList<CheckServiceNode>> found,
        StateView view,
        WatchSet? watch
    ) =>
        MergeEach(
            found,
            instance =>
                instance.Service is { } service && Merge(view, watch, service) is var (index, merged)
                    ? (index, instance with { Service = merged })
                    : (0, instance)
        );

    public Indexed<IReadOnlyList<NodeService>> Merge(
        Indexed<IReadOnlyList<NodeService>> found,
        StateView view,
        WatchSet? watch
    ) => MergeEach(found, service => Merge(view, watch, service) ?? (0, service));

    private Indexed<IReadOnlyList<T>> MergeEach<T>(
        Indexed<IReadOnlyList<T>> found,
        Func<T, (ulong Index, T Merged)> merge
    )
    {
        _bytesLeft = SizeLimits.Proxies.CentralResponseBytes;
        var index = found.Index;
        var all = new List<T>(found.Value.Count);
        foreach (var instance in found.Value)
        {
            var (changed, merged) = merge(instance);
            index = Math.Max(index, changed);
            all.Add(merged);
        }

        return new(index, all);
    }

    private (ulong Index, NodeService Merged)? Merge(StateView view, WatchSet? watch, NodeService service) =>
        Merge(view, watch, service.Kind, service.Service, service.Proxy) is var (index, proxy)
            ? (index, service with { Proxy = proxy })
            : null;

    /// <summary>Null for a service about which entries say nothing, or more than can be resolved.</summary>
    private (ulong Index, ConnectProxyConfig Merged)? Merge(
        StateView view,
        WatchSet? watch,
        string kind,
        string service,
        ConnectProxyConfig proxy
    )
    {
        if (!CentralConfig.AppliesTo(kind) || _bytesLeft < 0)
        {
            return null;
        }

        var request = ServiceConfigRequest.For(service, proxy);
        var central = ServiceConfigResolution.Resolve(view, watch, request);
        var overrides =
            ServiceConfigResolution.Defaults(view, watch, request.Name).UpstreamConfig?.Overrides?.Count ?? 0;
        _bytesLeft -= (long)overrides * OverrideBytes;
        _bytesLeft -= central is null
            ? SizeLimits.Proxies.CentralUpstreamBytes
            : WireRecords.LengthOf(central with { UpstreamConfigs = null })
                + ServiceConfigResolution.MergedBytes(request, central.UpstreamConfigs ?? []);
        return central is null ? null : (central.Index, CentralConfig.Merge(proxy, central));
    }
}
