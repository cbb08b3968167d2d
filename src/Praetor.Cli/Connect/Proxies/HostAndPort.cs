using System.Net.Sockets;
using Praetor.Cli.Running;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Sockets;

namespace Praetor.Cli.Connect.Proxies;

/// <summary>An address in a flag or in a proxy's configuration.</summary>
/// <param name="Host">A name, or an IP address without brackets; may be empty.</param>
public sealed record HostAndPort(string Host, int Port)
{
    public const string Loopback = "127.0.0.1";
    public const string IPv6Loopback = "::1";

    /// <summary>Parses <c>host:port</c>, <c>[IPv6]:port</c> or <c>:port</c>. Returns null for anything else.</summary>
    public static HostAndPort? Parse(string address) =>
        HostPort.SplitUnlessIPv6(address) is var (host, digits) && HostPort.TryParsePort(digits, out var port)
            ? new(host, port)
            : null;

    /// <param name="source">The flag or key that has the address, for the error.</param>
    /// <exception cref="CommandException">The address is not of the form host:port.</exception>
    public static HostAndPort Require(string address, string source) =>
        Parse(address) ?? throw new CommandException($"Invalid {source} {GoQuote.Quote(address)}: expected host:port");

    /// <summary>This address, with the given host if it has none.</summary>
    public HostAndPort Or(string host) => Host.Length > 0 ? this : this with { Host = host };

    /// <summary>
    /// Resolves the host to an IP address, which Envoy needs in a bootstrap. IPv4 is preferred, as in Consul.
    /// </summary>
    /// <param name="source">The flag or key that has the address, for the error.</param>
    /// <exception cref="CommandException">The name has no address.</exception>
    public async Task<HostAndPort> ResolveAsync(string source, CancellationToken cancellationToken)
    {
        try
        {
            var all = await NameLookups.Shared.ResolveAsync(Or(Loopback).Host, cancellationToken);
            var best = all.FirstOrDefault(static it => it.AddressFamily == AddressFamily.InterNetwork, all[0]);
            return this with { Host = best.ToString() };
        }
        catch (SocketException failure)
        {
            throw new CommandException($"Failed to resolve {source} {GoQuote.Quote(Host)}: {failure.Message}");
        }
    }

    public override string ToString() =>
        Host.Contains(':', StringComparison.Ordinal) ? $"[{Host}]:{Port}" : $"{Host}:{Port}";
}
