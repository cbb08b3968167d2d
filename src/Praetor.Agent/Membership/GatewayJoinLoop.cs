using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;

namespace Praetor.Agent.Membership;

/// <summary>
/// Joins the WAN pool through mesh gateways. It tries the primary datacenter and each datacenter with known gateways,
/// as long as that datacenter has no live server in the pool. Servers therefore find each other again after a restart,
/// even if their gateways come up later.
/// </summary>
/// <param name="wan">The WAN pool, which tunnels through the gateways.</param>
/// <param name="config">Names the primary datacenter and its gateways.</param>
/// <param name="seams">The server's knowledge of gateways.</param>
/// <param name="time">For the pauses.</param>
/// <param name="logger">For results.</param>
public sealed partial class GatewayJoinLoop(
    GossipPool wan,
    AgentConfig config,
    GatewayJoinSeams seams,
    TimeProvider time,
    ILogger<GatewayJoinLoop> logger
)
{
    // The default port of `connect envoy -gateway=mesh`.
    private const int DefaultPort = 8443;

    // A join needs an address. This documentation address (RFC 5737) is never dialed.
    private const string NoAddress = "192.0.2.2";

    private static readonly TimeSpan PauseMin = TimeSpan.FromSeconds(1);

    // The check needs no RPC, but a shorter interval would wake an idle server for nothing.
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(3);

    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromSeconds(30));

    /// <summary>Joins the missing datacenters until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var interval = config.Join.PrimaryGatewaysInterval.ToTimeout();
        var retries = new Backoff(PauseMin, interval > PauseMin ? interval : PauseMin);
        await ResolveAsync(stopping);
        for (var failures = 0; ; )
        {
            var missing = Missing();
            var joined = await Task.WhenAll(missing.Select(it => JoinAsync(it, stopping)));
            failures = joined.Contains(false) ? failures + 1 : 0;
            await Task.Delay(failures > 0 ? retries.After(failures) : CheckInterval, time, stopping);
            if (failures > 0 && missing.Contains(config.Node.PrimaryDatacenter))
            {
                await ResolveAsync(stopping);
            }
        }
    }

    /// <summary>
    /// Parses <c>host</c> or <c>host:port</c>, including IPv6 addresses. Returns null for invalid text.
    /// </summary>
    internal static DnsEndPoint? ParseAddress(string text)
    {
        if (IPText.TryParseEndPoint(text, out var literal))
        {
            return new DnsEndPoint(literal.Address.ToString(), literal.Port > 0 ? literal.Port : DefaultPort);
        }

        return text.Split(':') switch
        {
            [{ Length: > 0 } host] => new DnsEndPoint(host, DefaultPort),
            [{ Length: > 0 } host, var port] when ushort.TryParse(port, out var number) => new DnsEndPoint(
                host,
                number
            ),
            _ => null,
        };
    }

    private async Task ResolveAsync(CancellationToken stopping)
    {
        var found = await JoinEntries.ResolveAsync(
            config.Join.PrimaryGateways,
            "primary gateways",
            seams.Discover,
            logger,
            stopping
        );
        foreach (var text in found.Where(static it => ParseAddress(it) is null))
        {
            LogNoAddress(logger, text);
        }

        // Keep the previous addresses while a provider is failing.
        if (found.Length > 0)
        {
            seams.UsePrimaryGateways([.. found.Select(ParseAddress).OfType<DnsEndPoint>()]);
        }
    }

    private List<string> Missing()
    {
        var present = wan
            .View.Members.Where(static it => it.Status == MemberStatus.Alive)
            .Select(static it => it.Tags.GetValueOrDefault("dc", ""));
        return
        [
            .. seams
                .Datacenters()
                .Append(config.Node.PrimaryDatacenter)
                .Except(present.Append(config.Node.Datacenter), StringComparer.Ordinal),
        ];
    }

    private async Task<bool> JoinAsync(string datacenter, CancellationToken stopping)
    {
        var result = await wan.JoinAsync([$"*.{datacenter}/{NoAddress}"], ignoresOldEvents: true, stopping);
        if (result.Joined > 0)
        {
            LogJoined(logger, datacenter);
        }
        else if (_failures.IsDue(out _))
        {
            LogNotJoined(
                logger,
                datacenter,
                string.Join("; ", result.Errors)
                    .Replace($"Failed to join {NoAddress}:{config.Ports.SerfWan}: ", "", StringComparison.Ordinal)
            );
        }

        return result.Joined > 0;
    }

    [LoggerMessage(LogLevel.Information, "Join WAN through mesh gateways completed: datacenter={Datacenter}")]
    private static partial void LogJoined(ILogger logger, string datacenter);

    [LoggerMessage(
        LogLevel.Warning,
        "Join WAN through mesh gateways failed, will retry: datacenter={Datacenter} error={Errors}"
    )]
    private static partial void LogNotJoined(ILogger logger, string datacenter, string errors);

    [LoggerMessage(LogLevel.Error, "An entry of primary_gateways is ignored; write it as host:port: entry={Entry}")]
    private static partial void LogNoAddress(ILogger logger, string entry);
}

/// <summary>The dependencies of <see cref="GatewayJoinLoop"/> on the local server and on discovery.</summary>
/// <param name="Datacenters">The other datacenters whose gateways are known.</param>
/// <param name="UsePrimaryGateways">Receives the resolved addresses of <c>primary_gateways</c>.</param>
/// <param name="Discover">
/// Finds the addresses for an entry that names a provider. Throws <see cref="IOException"/> if it cannot.
/// </param>
public sealed record GatewayJoinSeams(
    Func<IReadOnlyList<string>> Datacenters,
    Action<IReadOnlyList<DnsEndPoint>> UsePrimaryGateways,
    Func<string, CancellationToken, Task<IReadOnlyList<string>>> Discover
);
