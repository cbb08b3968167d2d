using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Dns;
using Praetor.Dns.Listeners;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Platform.Loops;
using Praetor.ServerCalls;
using Praetor.Sockets;

namespace Praetor.Composition;

/// <summary>Creates the DNS server from the agent's configuration.</summary>
internal static class DnsInterface
{
    private const int DnsPort = 53;

    public static DnsServer Create(
        AgentConfig config,
        string token,
        IServerLink link,
        ILoggerFactory loggers,
        IMeterFactory meters
    ) =>
        new(
            [
                .. config
                    .Addresses.Dns.Select(address => address.EndPoint)
                    .OfType<IPEndPoint>()
                    .Select(ListenSockets.Widen)
                    .Distinct(),
            ],
            Settings(config, token),
            link,
            new DnsSeams
            {
                Time = TimeProvider.System,
                Random = new Random(),
                Threads = new DedicatedThreads(),
                Descriptors = ConnectionDescriptors.CreateLimit(loggers),
                Loggers = loggers,
                Meters = meters,
            }
        );

    public static DnsSettings Settings(AgentConfig config, string token) =>
        new()
        {
            Domain = config.Node.Domain,
            AltDomain = config.Node.AltDomain,
            Datacenter = config.Node.Datacenter,
            NodeName = config.Node.Name,
            TranslateWanAddresses = config.Addresses.TranslateWan,
            IsIPv6Node = config.Addresses.IsIPv6Node,
            Token = token,
            AllowStale = config.Dns.AllowStale,
            StaleMax = config.Dns.MaxStale.ToTimeSpan(),
            OnlyPassing = config.Dns.OnlyPassing,
            NodeTtl = Seconds(config.Dns.NodeTtl),
            ServiceTtl = new SortedList<string, uint>(
                config.Dns.ServiceTtl.ToDictionary(pair => pair.Key, pair => Seconds(pair.Value)),
                StringComparer.Ordinal
            ),
            EnableTruncate = config.Dns.EnableTruncate,
            DisableCompression = config.Dns.DisableCompression,
            UdpAnswerLimit = config.Dns.UdpAnswerLimit,
            ARecordLimit = config.Dns.ARecordLimit,
            NodeMetaTxt = config.Dns.NodeMetaTxt,
            Recursors = [.. config.Dns.Recursors.Select(ParseRecursor).Distinct()],
            ShuffleRecursors = config.Dns.RecursorStrategy == "random",
            RecursorTimeout = config.Dns.RecursorTimeout.ToTimeSpan(),
            SoaRefresh = (uint)config.Dns.SoaRefresh,
            SoaRetry = (uint)config.Dns.SoaRetry,
            SoaExpire = (uint)config.Dns.SoaExpire,
            SoaMinTtl = (uint)config.Dns.SoaMinTtl,
        };

    /// <summary>Parses a recursor's IP address or host name. The port defaults to 53.</summary>
    private static EndPoint ParseRecursor(string text)
    {
        if (IPText.TryParseEndPoint(text, out var address))
        {
            return new IPEndPoint(address.Address, address.Port == 0 ? DnsPort : address.Port);
        }

        if (HostPort.Split(text) is not var (name, portName) || !PortNames.TryParse(portName, out var port))
        {
            return new DnsEndPoint(text, DnsPort);
        }

        var host = name.Length > 0 ? name : "localhost";
        return IPText.TryParseHost(host, out var ip) ? new IPEndPoint(ip, port) : new DnsEndPoint(host, port);
    }

    private static uint Seconds(GoDuration duration) =>
        (uint)Math.Clamp(duration.ToTimeSpan().TotalSeconds, 0, int.MaxValue);

    // The configuration loader has already rejected invalid durations.
    private static uint Seconds(string duration) =>
        GoDuration.TryParse(duration, out var parsed, out _) ? Seconds(parsed) : 0;
}
