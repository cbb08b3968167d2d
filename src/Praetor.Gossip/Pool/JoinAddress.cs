using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// An address to join as operators write it: a host name or an IP address, optionally with a port, optionally after the
/// node's name and a slash.
/// </summary>
internal static class JoinAddress
{
    /// <summary>Further addresses of a name are ignored.</summary>
    private const int AddressesMax = 256;

    /// <summary>Resolves a join address to IP addresses and ports.</summary>
    /// <param name="text">The address as the operator wrote it.</param>
    /// <param name="defaultPort">The port to use if the text has none.</param>
    /// <param name="names">Resolves host names.</param>
    /// <param name="cancellationToken">Cancels the lookup.</param>
    /// <exception cref="TransportException">The text is not an address, or the name cannot be resolved.</exception>
    public static async ValueTask<IReadOnlyList<GossipAddress>> ResolveAsync(
        string text,
        int defaultPort,
        INameResolver names,
        CancellationToken cancellationToken
    )
    {
        var (host, port) = Split(text[(text.IndexOf('/', StringComparison.Ordinal) + 1)..], defaultPort);
        if (host.Length == 0)
        {
            throw new TransportException("lookup : no such host");
        }

        if (IPText.TryParseHost(host, out var address))
        {
            return [new GossipAddress(address, port)];
        }

        var found = await names.ResolveAsync(host, cancellationToken);
        return [.. found.Take(AddressesMax).Select(it => new GossipAddress(it, port).Plain())];
    }

    /// <summary>Returns the address and the port, or null if the text is not an IP address with an optional port.</summary>
    public static GossipAddress? ParseLiteral(string text, int defaultPort)
    {
        if (IPText.TryParseHost(text.Trim('[', ']'), out var address))
        {
            return new GossipAddress(address, (ushort)defaultPort).Plain();
        }

        return IPText.TryParseEndPoint(text, out var it)
            ? new GossipAddress(it.Address, (ushort)it.Port).Plain()
            : null;
    }

    /// <summary>The node's name before the slash; empty if there is none.</summary>
    public static string ParseNode(string text) => text[..Math.Max(0, text.IndexOf('/', StringComparison.Ordinal))];

    private static (string Host, ushort Port) Split(string text, int defaultPort) =>
        HostPort.SplitUnlessIPv6(text) is var (host, port)
            ? (host, ParsePort(port))
            : (text.Trim('[', ']'), (ushort)defaultPort);

    /// <summary>The errors have Go's texts, which operators search for.</summary>
    private static ushort ParsePort(string text)
    {
        if (HostPort.TryParsePort(text, out var port))
        {
            return port;
        }

        var reason = text.Length > 0 && text.All(char.IsAsciiDigit) ? "value out of range" : "invalid syntax";
        throw new TransportException($"strconv.ParseUint: parsing {GoQuote.Quote(text)}: {reason}");
    }
}
