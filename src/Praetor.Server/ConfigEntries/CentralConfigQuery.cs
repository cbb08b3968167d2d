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
/// Implements <c>merge-central-config</c> for one request: merges config entries into the readable proxies and gateways
/// in the result. The result's index also covers the config entries.
/// </summary>
internal sealed class CentralConfigQuery
{
    // Each override counts this many bytes against the size limit, because even an empty override takes work to merge.
    private const int OverrideBytes = 32;

    private long _bytesLeft;

    /// <summary>Returns the reply, or an error if the last merge exceeded the size limit.</summary>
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

    /// <summary>Returns null if config entries do not apply to the service, or if a size limit is exceeded.</summary>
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
            : WireRecords.GetLength(central with { UpstreamConfigs = null })
                + ServiceConfigResolution.MergedBytes(request, central.UpstreamConfigs ?? []);
        return central is null ? null : (central.Index, CentralConfig.Merge(proxy, central));
    }
}
