using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Xds;

/// <summary>Sends the states of this agent's proxies to the leader: when they have changed, and at intervals. An agent without proxies sends nothing.</summary>
internal sealed partial class ProxyReporter(LocalAgent agent, XdsServer server, TimeProvider time, ILogger logger)
{
    // The first notes are the rejections and the cause of a wait. The agent's own list has all.
    private const int NotesMax = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PauseWithoutProxies = TimeSpan.FromSeconds(10);

    private string? _lastError;

    public async Task RunAsync(CancellationToken stopping)
    {
        List<ProxyStatus> sent = [];
        var sentAt = time.GetTimestamp();
        long? seen = null;
        while (true)
        {
            await Task.Delay(sent.Count > 0 ? Pause : PauseWithoutProxies, time, stopping);
            var version = server.ProxiesVersion;
            var proxies = version == seen ? sent : Shortened(server.Proxies());
            seen = version;
            var isDue = proxies.Count > 0 && time.GetElapsedTime(sentAt) >= ProxyReport.RepeatInterval;
            if (isDue || !ContentEquality.Lists(sent, proxies, static (one, other) => one.SameContent(other)))
            {
                (sent, sentAt) = (proxies, time.GetTimestamp());
                await SendAsync(proxies, stopping);
            }
        }
    }

    private static List<ProxyStatus> Shortened(IEnumerable<ProxyStatus> proxies)
    {
        var size = 0L;
        return
        [
            .. proxies
                .Select(static it => it with { Notes = [.. (it.Notes ?? []).Take(NotesMax)] })
                .TakeWhile(it => (size += it.Size()) <= ProxyReport.SizeMax),
        ];
    }

    private async ValueTask SendAsync(List<ProxyStatus> proxies, CancellationToken stopping)
    {
        // A server of Consul would log an error for each report.
        if (
            agent.Pools.Lan.View.Members.Any(static it =>
                it.Status == MemberStatus.Alive
                && it.Tags.GetValueOrDefault("role") == MemberRoles.Server
                && !MemberVersion.IsPraetor(it.Tags)
            )
        )
        {
            return;
        }

        var report = new ProxyReport
        {
            Datacenter = agent.Config.Node.Datacenter,
            Node = agent.Config.Node.Name,
            Token = agent.OwnToken,
            Proxies = proxies,
        };

        // A report that fails is not retried before the next interval: no traffic depends on it.
        var error = (await agent.Server.CallAsync(TopologyMethods.ReportProxies, report, stopping)).Error?.Text;
        if (error is not null && error != _lastError)
        {
            LogNotReported(logger, error);
        }

        _lastError = error;
    }

    [LoggerMessage(
        EventId = 16006,
        Level = LogLevel.Warning,
        Message = "Could not report this agent's proxies, so the console lacks them; will retry: error={Error}"
    )]
    private static partial void LogNotReported(ILogger logger, string error);
}
