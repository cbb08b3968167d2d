using System.Net;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;
using Praetor.Model.Protos;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Holds the gateways and servers that a peer names to the networks in the metadata of its peering. Our mesh gateways
/// pass any caller on to those addresses, so a peer that named an address of ours would reach it. Without that metadata
/// every address is taken, as in Consul. Pure.
/// </summary>
internal static class AllowedNetworks
{
    /// <summary>
    /// Its value is a list of networks in CIDR notation, separated by commas. One that cannot be read allows nothing.
    /// </summary>
    public const string MetaKey = "allowed-networks";

    /// <summary>
    /// The address of a proxy's node does not count: the instances of another name could change it later.
    /// </summary>
    public static string? FaultOf(Peering peering, IReadOnlyList<CheckServiceNode> instances) =>
        FaultOfHosts(
            peering,
            instances
                .Where(static it => it.Service?.Kind == ServiceKinds.ConnectProxy)
                .Select(static it => InstanceAddress.Of(it with { Node = null }, isRemote: true).Host)
        );

    /// <param name="addresses">Each is <c>host:port</c>.</param>
    public static string? FaultOfAddresses(Peering peering, IReadOnlyList<string> addresses) =>
        FaultOfHosts(peering, addresses.Select(static it => HostPort.TrySplit(it, out var host, out _) ? host : it));

    private static string? FaultOfHosts(Peering peering, IEnumerable<string> hosts)
    {
        if (peering.Meta.LastOrDefault(static it => it.Key == MetaKey)?.Value is not { } allowed)
        {
            return null;
        }

        var networks = allowed
            .Split(',', StringSplitOptions.TrimEntries)
            .SelectMany(static text => IPNetwork.TryParse(text, out var network) ? new[] { network } : [])
            .ToList();
        return hosts.FirstOrDefault(host => !IsIn(networks, host)) is { } other
            ? $"the address \"{other}\" is not in the peering's {MetaKey}"
            : null;
    }

    // Only the usual spelling: a proxy would take 010.1 for a host name, or for another address.
    private static bool IsIn(List<IPNetwork> networks, string host) =>
        IPAddress.TryParse(host, out var address)
        && address.ToString() == host
        && networks.Exists(it => it.Contains(address));
}
