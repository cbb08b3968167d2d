using Praetor.Agent.Checks;
using Praetor.Agent.Local;
using Praetor.Model.Catalog;

namespace Praetor.Agent.Drains;

/// <summary>
/// Runs the probes of an instance or a node ahead of their schedule. A stored status can be a whole interval old, and
/// then describes the process from before a restart. Thread-safe.
/// </summary>
public sealed class FreshChecks
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    private readonly LocalState _local;
    private readonly CheckRunner _runner;
    private readonly TimeProvider _time;

    internal FreshChecks(LocalState local, CheckRunner runner, TimeProvider time)
    {
        _local = local;
        _runner = runner;
        _time = time;
    }

    /// <summary>
    /// Waits until each probe has run once more, which the probes' timeouts limit. Returns the checks whose new result
    /// or whose status is critical. The two differ if a check has thresholds.
    /// </summary>
    /// <param name="serviceId">The ID of the instance; empty for the whole node.</param>
    public async Task<List<HealthCheck>> ListFailingAsync(string serviceId, CancellationToken cancellationToken)
    {
        var since = _runner.Now;
        while (true)
        {
            var results = new DrainScope(_local.View, serviceId)
                .ListDecisiveChecks()
                .Select(it => (Check: it, Found: _runner.RequestResult(it.CheckID, since)))
                .ToList();
            if (results.TrueForAll(static it => it.Found is not null))
            {
                return
                [
                    .. results
                        .Where(static it =>
                            it.Found == HealthStatus.Critical || it.Check.Status == HealthStatus.Critical
                        )
                        .Select(static it => it.Check),
                ];
            }

            await Task.Delay(PollInterval, _time, cancellationToken);
        }
    }
}
