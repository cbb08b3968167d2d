using System.Globalization;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Peerings;

/// <summary>The addresses at which the servers of peers reach each other. Health does not count: a dialer tries them in turn. Pure.</summary>
internal static class PeerAddresses
{
    /// <summary>Whether the entry <c>mesh</c> has the streams of this cluster pass its mesh gateways.</summary>
    public static bool AreThroughGateways(StateView view, WatchSet? watch) =>
        view.ConfigEntry(watch, ConfigEntryKinds.Mesh, ConfigEntryKinds.Mesh).Value?.As<MeshConfig>().Peering
            is { PeerThroughMeshGateways: true };

    /// <summary>What a dialer tries, in this order: <see cref="OfLocalGateways"/>, then <see cref="OfPeer"/>.</summary>
    public static IReadOnlyList<string> ToDial(StateView view, WatchSet? watch, Peering peering) =>
        [.. OfLocalGateways(view, watch), .. OfPeer(peering)];

    /// <summary>The mesh gateways as the servers of this cluster reach them; none unless <see cref="AreThroughGateways"/>.</summary>
    public static IReadOnlyList<string> OfLocalGateways(StateView view, WatchSet? watch) =>
        AreThroughGateways(view, watch) ? Gateways(view, watch, isWan: false) : [];

    /// <summary>The addresses that the operator of the peer has chosen, or else those that its servers have named.</summary>
    public static IReadOnlyList<string> OfPeer(Peering peering) =>
        peering.ManualServerAddresses.Count > 0 ? peering.ManualServerAddresses : peering.PeerServerAddresses;

    /// <summary>The mesh gateways of this cluster as peers reach them.</summary>
    public static IReadOnlyList<string> OfGateways(StateView view, WatchSet? watch) =>
        Gateways(view, watch, isWan: true);

    /// <summary>The gRPC port of each server in the catalog as peers reach it, by the name of its node. A server without one is left out.</summary>
    public static IReadOnlyList<(string Node, string Address)> OfServers(StateView view, WatchSet? watch) =>
        [
            .. from it in view.CheckServiceNodes(watch, "consul").Value
            let port = it.Service?.Meta?.GetValueOrDefault("grpc_tls_port")
                ?? it.Service?.Meta?.GetValueOrDefault("grpc_port")
            where port is not null && it.Node is not null
            select (it.Node!.Name, Join(AddressOf(it.Node, isWan: true), port)), // Not null: tested one line above.
        ];

    /// <summary>The addresses for a token, or Consul's error if there are none.</summary>
    public static RpcResult<IReadOnlyList<string>> ForToken(StateView view)
    {
        var (addresses, whenEmpty) = AreThroughGateways(view, null)
            ? (
                OfGateways(view, null),
                "servers are configured to PeerThroughMeshGateways, but no mesh gateway instances are registered"
            )
            : (
                [.. OfServers(view, null).Select(static it => it.Address)],
                "a grpc bind port must be specified in the configuration for all servers"
            );
        return addresses.Count > 0 ? RpcResult.Of(addresses) : RpcError.Invalid(whenEmpty);
    }

    private static List<string> Gateways(StateView view, WatchSet? watch, bool isWan)
    {
        List<string> addresses = [];
        foreach (var instance in view.InstancesOfKind(watch, ServiceKinds.MeshGateway).Value)
        {
            if (instance is { Node: { } node, Service: { } gateway })
            {
                var (host, port) =
                    isWan && gateway.TaggedAddresses?.GetValueOrDefault("wan") is { } wan
                        ? (wan.Address, wan.Port != 0 ? wan.Port : gateway.Port)
                        : (gateway.Address, gateway.Port);
                addresses.Add(
                    Join(host.Length > 0 ? host : AddressOf(node, isWan), port.ToString(CultureInfo.InvariantCulture))
                );
            }
        }

        return addresses;
    }

    private static string AddressOf(Node node, bool isWan) =>
        isWan && node.TaggedAddresses?.GetValueOrDefault("wan") is { Length: > 0 } wan ? wan : node.Address;

    private static string Join(string host, string port) =>
        host.Contains(':', StringComparison.Ordinal) ? $"[{host}]:{port}" : $"{host}:{port}";
}
