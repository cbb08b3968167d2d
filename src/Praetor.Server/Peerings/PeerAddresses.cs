using System.Globalization;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Peerings;

/// <summary>
/// Finds the addresses at which the servers of peered clusters reach each other. Health is ignored, because a dialer
/// tries each address in turn. Pure.
/// </summary>
internal static class PeerAddresses
{
    /// <summary>Whether the <c>mesh</c> config entry routes peering streams through mesh gateways.</summary>
    public static bool AreThroughGateways(StateView view, WatchSet? watch) =>
        view.ConfigEntry(watch, ConfigEntryKinds.Mesh, ConfigEntryKinds.Mesh).Value?.As<MeshConfig>().Peering
            is { PeerThroughMeshGateways: true };

    /// <summary>What a dialer tries, in this order: <see cref="ListLocalGateways"/>, then <see cref="ListForPeer"/>.</summary>
    public static IReadOnlyList<string> ToDial(StateView view, WatchSet? watch, Peering peering) =>
        [.. ListLocalGateways(view, watch), .. ListForPeer(peering)];

    /// <summary>
    /// The mesh gateways as the servers of this cluster reach them; none unless <see cref="AreThroughGateways"/>.
    /// </summary>
    public static IReadOnlyList<string> ListLocalGateways(StateView view, WatchSet? watch) =>
        AreThroughGateways(view, watch) ? Gateways(view, watch, isWan: false) : [];

    /// <summary>
    /// Returns the peer's manually configured addresses, or else the addresses that its servers advertise.
    /// </summary>
    public static IReadOnlyList<string> ListForPeer(Peering peering) =>
        peering.ManualServerAddresses.Count > 0 ? peering.ManualServerAddresses : peering.PeerServerAddresses;

    /// <summary>The mesh gateways of this cluster as peers reach them.</summary>
    public static IReadOnlyList<string> ListGateways(StateView view, WatchSet? watch) =>
        Gateways(view, watch, isWan: true);

    /// <summary>
    /// Returns each server's node name and the gRPC address that peers use. Omits servers without a gRPC port.
    /// </summary>
    public static IReadOnlyList<(string Node, string Address)> ListServers(StateView view, WatchSet? watch) =>
        [
            .. from it in view.CheckServiceNodes(watch, ServiceKey.Local("consul")).Value
            let meta = it.Service?.Meta
            let port = ParsePort(meta?.GetValueOrDefault("grpc_tls_port") ?? meta?.GetValueOrDefault("grpc_port"))
            where port > 0
            let host = InstanceAddress.Get(it with { Service = null }, isRemote: true).Host
            select (it.Node?.Name ?? "", HostPort.Join(host, port)),
        ];

    /// <summary>
    /// Returns the addresses for a token, or Consul's error if there are none. As in Consul, the peering is already
    /// stored by then, so the error's code must say that the write may have been applied.
    /// </summary>
    public static RpcResult<IReadOnlyList<string>> ForToken(StateView view)
    {
        var (addresses, whenEmpty) = AreThroughGateways(view, null)
            ? (
                ListGateways(view, null),
                "servers are configured to PeerThroughMeshGateways, but no mesh gateway instances are registered"
            )
            : (
                [.. ListServers(view, null).Select(static it => it.Address)],
                "a grpc bind port must be specified in the configuration for all servers"
            );
        return addresses.Count > 0 ? RpcResult.Success(addresses) : new RpcError(RpcErrorCode.Internal, whenEmpty);
    }

    private static List<string> Gateways(StateView view, WatchSet? watch, bool isWan) =>
        [
            .. from gateway in view.ListInstancesByKind(watch, ServiceKinds.MeshGateway).Value
            let address = InstanceAddress.Get(gateway, isRemote: isWan)
            select HostPort.Join(address.Host, address.Port),
        ];

    private static int ParsePort(string? text) =>
        ushort.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var port) ? port : 0;
}
