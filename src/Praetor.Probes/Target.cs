using System.Globalization;
using System.Net.Sockets;
using Praetor.Foundation.Network;
using Praetor.Sockets;

namespace Praetor.Probes;

/// <summary>A host and port to connect to, with Go's error texts for failures, which users of Consul know.</summary>
/// <param name="Host">A name or an address, without brackets.</param>
/// <param name="Port">The port.</param>
internal readonly record struct Target(string Host, int Port)
{
    /// <summary>As in Go, an empty host means localhost.</summary>
    public string HostToDial => Host.Length > 0 ? Host : "localhost";

    /// <summary>Parses <c>host:port</c>. False with an error text if it is not valid.</summary>
    public static bool TryParse(string text, out Target target, out string fault)
    {
        target = default;
        fault = "";
        if (!text.Contains(':', StringComparison.Ordinal) || text.EndsWith(']'))
        {
            fault = $"address {text}: missing port in address";
            return false;
        }

        if (HostPort.SplitUnlessIPv6(text) is not var (host, portName))
        {
            fault = $"address {text}: too many colons in address";
            return false;
        }

        if (!PortNames.TryParse(portName, out var port))
        {
            fault = $"address {text}: invalid port";
            return false;
        }

        target = new Target(host, port);
        return true;
    }

    /// <summary>Connects to the first of the host's addresses that accepts.</summary>
    /// <exception cref="SocketException">None of them accepts.</exception>
    public Task<Socket> ConnectAsync(CancellationToken cancellationToken) =>
        Dialer.Streams.ConnectAsync(HostToDial, Port, cancellationToken);

    /// <summary>
    /// Connects only to addresses that the filter allows, if there is a filter. The name is resolved once, so a second
    /// DNS response cannot replace an address that was allowed.
    /// </summary>
    /// <exception cref="SocketException">No allowed address accepts the connection.</exception>
    /// <exception cref="AddressDeniedException">The filter denies all addresses.</exception>
    public async Task<Socket> ConnectAsync(AddressFilter? filter, CancellationToken cancellationToken)
    {
        if (filter is null)
        {
            return await ConnectAsync(cancellationToken);
        }

        var resolved = await NameLookups.Shared.ResolveAsync(HostToDial, cancellationToken);
        return resolved.Where(it => filter(it) is null).ToList() is { Count: > 0 } allowed
            ? await Dialer.Streams.ConnectAsync(allowed, Port, cancellationToken)
            : throw new AddressDeniedException(
                $"The servers may not probe {resolved[0]}: {filter(resolved[0])}. See `praetor settings external-checks`."
            );
    }

    /// <summary>Go's error text for a connection that failed.</summary>
    /// <param name="network"><c>tcp</c> or <c>udp</c>.</param>
    /// <param name="failure">The error.</param>
    public string Describe(string network, SocketException failure) =>
        failure.SocketErrorCode is SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain
            ? $"dial {network}: lookup {Host}: no such host"
            : $"dial {network} {this}: connect: {SocketErrors.Describe(failure)}";

    /// <summary>Go's error text for a timeout.</summary>
    public string DescribeTimeout(string network) => $"dial {network} {this}: i/o timeout";

    /// <inheritdoc/>
    public override string ToString() =>
        IPText.TryParseHost(Host, out var address) && address.AddressFamily == AddressFamily.InterNetworkV6
            ? string.Create(CultureInfo.InvariantCulture, $"[{Host}]:{Port}")
            : string.Create(CultureInfo.InvariantCulture, $"{Host}:{Port}");
}
