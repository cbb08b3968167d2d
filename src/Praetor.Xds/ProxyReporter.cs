using Microsoft.Extensions.Logging;
using Praetor.Agent;
using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Xds;

/// <summary>
/// Sends the states and the traffic of this agent's proxies to the leader: when they have changed, and at intervals. An
/// agent without proxies sends nothing.
/// </summary>
internal sealed partial class ProxyReporter(LocalAgent agent, XdsServer server, TimeProvider time, ILogger logger)
{
    // Only the first notes are reported, which explain rejections and waits. The agent's own proxy list has all notes.
    private const int NotesMax = 3;

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PauseWithoutProxies = TimeSpan.FromSeconds(10);

    private string? _lastError;

    public async Task RunAsync(CancellationToken stopping)
    {
        List<ProxyStatus> sent = [];
        var proxies = sent;
        var sentAt = time.GetTimestamp();
        long? seen = null;
        while (true)
        {
            await Task.Delay(sent.Count > 0 ? Pause : PauseWithoutProxies, time, stopping);
            var version = server.ProxiesVersion;
            proxies = version == seen ? proxies : Shortened(server.Proxies());
            seen = version;

            // Reading the member list builds it, so read it only if the proxies have changed.
            var agents = proxies == sent || proxies.Count == 0 ? 0 : agent.Pools.Lan.View.Members.Length;
            if (IsDue((sent, time.GetElapsedTime(sentAt)), proxies, agents))
            {
                (sent, sentAt) = (proxies, time.GetTimestamp());
                await SendAsync(proxies, stopping);
            }
        }
    }

    internal static bool IsDue((List<ProxyStatus> Proxies, TimeSpan Age) sent, List<ProxyStatus> proxies, int agents) =>
        (proxies.Count > 0 && sent.Age >= ProxyReport.RepeatInterval)
        || !ContentEquality.Lists(
            sent.Proxies,
            proxies,
            sent.Age.TotalSeconds >= agents / ProxyReport.TrafficReportsPerSecond
                ? static (one, other) => one.SameContent(other)
                : static (one, other) => one.WithoutTraffic().SameContent(other.WithoutTraffic())
        );

    internal static List<ProxyStatus> Shortened(IEnumerable<ProxyStatus> proxies)
    {
        var (size, trafficSize) = (0L, 0L);
        return
        [
            .. proxies
                // The leader has no use for the open requests, and each change of their number would cause a report.
                .Select(static it => it with { CountsOpen = false, OpenInbound = 0 })
                .Select(static it => it with { Notes = [.. (it.Notes ?? []).Take(NotesMax)] })
                .TakeWhile(it => (size += it.WithoutTraffic().Size()) <= ProxyReport.SizeMax)
                .Select(it =>
                    it.Traffic is null || (trafficSize += it.Size()) <= ProxyReport.SizeMax ? it : it.WithoutTraffic()
                ),
        ];
    }

    private async ValueTask SendAsync(List<ProxyStatus> proxies, CancellationToken stopping)
    {
        if (agent.Pools.HasConsulServer)
        {
            return;
        }

        var now = GoTime.From(time.GetUtcNow());
        var report = new ProxyReport
        {
            Datacenter = agent.Config.Node.Datacenter,
            Node = agent.Config.Node.Name,
            Token = agent.OwnToken,
            Proxies = proxies.ConvertAll(it => it with { ReportedAt = now }),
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
        LogLevel.Warning,
        "Could not report this agent's proxies to the leader, so the web UI does not show them. The agent will retry: error={Error}"
    )]
    private static partial void LogNotReported(ILogger logger, string error);
}
