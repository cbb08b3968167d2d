using System.Net;
using Praetor.Foundation.Network;
using Praetor.Model.Catalog;
using Praetor.Model.Protos;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Restricts the addresses of a peer's gateways and servers to the networks in the peering's metadata. Our mesh
/// gateways forward any client to those addresses, so a peer could otherwise reach an address in our network. Without
/// the metadata, every address is accepted, as in Consul. Pure.
/// </summary>
internal static class AllowedNetworks
{
    /// <summary>
    /// The value is a comma-separated list of networks in CIDR notation. An invalid network allows nothing.
    /// </summary>
    public const string MetaKey = "allowed-networks";

    /// <summary>Replaces the networks of a peering if a request has some. The other keys stay, as in Consul.</summary>
    public static void Update(Peering peering, IReadOnlyDictionary<string, string>? requested)
    {
        if (requested?.GetValueOrDefault(MetaKey) is not { } networks)
        {
            return;
        }

        if (FindEntry(peering) is { } entry)
        {
            entry.Value = networks;
        }
        else
        {
            peering.Meta.Add(new TextPair { Key = MetaKey, Value = networks });
        }
    }

    /// <summary>
    /// Adds the stored networks to metadata that has none, so that rotating the secret cannot lift the restriction.
    /// </summary>
    public static IReadOnlyDictionary<string, string>? Keep(
        Peering? stored,
        IReadOnlyDictionary<string, string>? meta
    ) =>
        FindEntry(stored) is { } entry && meta?.ContainsKey(MetaKey) != true
            ? new SortedList<string, string>(meta?.ToDictionary() ?? [], StringComparer.Ordinal)
            {
                [MetaKey] = entry.Value,
            }
            : meta;

    /// <summary>
    /// Ignores the address of a proxy's node, because the import of another service could change it later.
    /// </summary>
    public static string? Validate(Peering peering, IReadOnlyList<CheckServiceNode> instances) =>
        ValidateHosts(
            peering,
            instances
                .Where(static it => it.Service?.Kind == ServiceKinds.ConnectProxy)
                .Select(static it => InstanceAddress.Get(it with { Node = null }, isRemote: true).Host)
        );

    /// <param name="addresses">Each is <c>host:port</c>.</param>
    public static string? ValidateAddresses(Peering peering, IReadOnlyList<string> addresses) =>
        ValidateHosts(peering, addresses.Select(static it => HostPort.TrySplit(it, out var host, out _) ? host : it));

    private static TextPair? FindEntry(Peering? peering) => peering?.Meta.LastOrDefault(static it => it.Key == MetaKey);

    private static string? ValidateHosts(Peering peering, IEnumerable<string> hosts)
    {
        if (FindEntry(peering)?.Value is not { } allowed)
        {
            return null;
        }

        var networks = allowed
            .Split(',', StringSplitOptions.TrimEntries)
            .SelectMany(static text => IPText.TryParseNetwork(text, out var network) ? new[] { network } : [])
            .ToList();
        return hosts.FirstOrDefault(host => !IsIn(networks, host)) is { } other
            ? $"the address \"{other}\" is not in the peering's {MetaKey}"
            : null;
    }

    // Accepts only the canonical form. A proxy could read 010.1 as a host name or as a different address.
    private static bool IsIn(List<IPNetwork> networks, string host) =>
        IPText.TryParse(host, out var address)
        && address.ToString() == host
        && networks.Exists(it => it.Contains(address));
}
