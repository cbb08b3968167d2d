using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Model.Summaries;
using Praetor.ServerCalls;

namespace Praetor.Agent.Diagnosis;

/// <summary>
/// Reads the health of the services and their traffic for <see cref="StatusMetrics"/>. The servers remove what the
/// client's token may not read. Thread-safe.
/// </summary>
public static class MetricSurvey
{
    // The status takes nine seconds if a server hangs, and the guide gives a scrape 25 seconds.
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(5);

    /// <summary>Returns the text for Prometheus. A failed read becomes a finding, and hides no other finding.</summary>
    public static async ValueTask<string> RunAsync(
        LocalAgent agent,
        ClusterStatus status,
        string token,
        CancellationToken cancellationToken
    )
    {
        if (!StatusMetrics.HasLeader(status) || agent.Pools.HasConsulServer)
        {
            return StatusMetrics.Format(status, CatalogSummary.Empty, CallTotalsReply.Empty);
        }

        var result = await CallDeadline.RunAsync(
            ended => ReadAsync(agent.Server, status, token, ended),
            ResponseTimeMax,
            agent.Time,
            cancellationToken
        );
        if (result.TryGet(out var text, out var error))
        {
            return text;
        }

        List<Finding> findings = [.. status.Findings ?? [], ClusterFindings.ReportUnexaminedServices(error.Text)];
        return StatusMetrics.Format(status with { Findings = findings }, CatalogSummary.Empty, CallTotalsReply.Empty);
    }

    private static async ValueTask<RpcResult<string>> ReadAsync(
        IServerLink server,
        ClusterStatus status,
        string token,
        CancellationToken cancellationToken
    )
    {
        var services = new CatalogSummaryRequest
        {
            Datacenter = status.Datacenter,
            Token = token,
            Services = ReadableCatalog.RowsMax,
        };
        var summarized = await server.CallAsync(CatalogMethods.Summary, services, cancellationToken);
        if (!summarized.TryGet(out var catalog, out var error))
        {
            return error;
        }

        var calls = new DCSpecificRequest { Datacenter = status.Datacenter, Token = token };
        var listed = await server.CallAsync(TopologyMethods.ListCallTotals, calls, cancellationToken);
        if (!listed.TryGet(out var totals, out error))
        {
            return error;
        }

        return StatusMetrics.Format(status, catalog.Summary, totals);
    }
}
