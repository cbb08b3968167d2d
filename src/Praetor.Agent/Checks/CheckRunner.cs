using Microsoft.Extensions.Logging;
using Praetor.Agent.Local;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;

namespace Praetor.Agent.Checks;

/// <summary>
/// Runs all checks from one loop with one timer, and limits the number of concurrent probes. Results go to the local
/// state, and anti-entropy sends them to the catalog.
/// </summary>
internal sealed partial class CheckRunner
{
    // Probes mostly wait for the network, so this limit protects memory and file descriptors. A connection takes one
    // descriptor and a few kilobytes. A command takes a child process with two pipes. With a limit of 64, seventy
    // hanging commands stopped all checks. At the limit, due probes wait in deadline order until other probes finish or
    // time out. TTL expiries and results never wait.
    internal const int UnderWayMax = 1024;

    private readonly LocalState _local;
    private readonly SortedList<CheckKind, ICheckProbe> _probes;
    private readonly TimeProvider _time;
    private readonly Random _random;
    private readonly ILogger _logger;
    private readonly WakeSignal _wake;
    private readonly long _started;

    // Guards the fields below and _random.
    private readonly Lock _gate = new();
    private readonly CheckSchedule _schedule;
    private CheckSettings _settings;
    private int _underWay;

    // The deadline until which the loop sleeps.
    private TimeSpan _sleepsUntil;

    public CheckRunner(
        LocalState local,
        IEnumerable<ICheckProbe> probes,
        CheckSettings settings,
        TimeProvider time,
        Random random,
        ILogger<CheckRunner> logger
    )
    {
        _local = local;
        _probes = new SortedList<CheckKind, ICheckProbe>(probes.ToDictionary(static probe => probe.Kind));
        _settings = settings;
        _time = time;
        _random = random;
        _logger = logger;
        _schedule = new CheckSchedule(random);
        _wake = new WakeSignal(time);
        _started = time.GetTimestamp();
    }

    /// <summary>Time since the agent's start.</summary>
    public TimeSpan Now => _time.GetElapsedTime(_started);

    /// <summary>The numbers of TTL checks and of checks that use a probe.</summary>
    public (int Ttls, int Probes) Counts
    {
        get
        {
            lock (_gate)
            {
                return (_schedule.TtlCount, _schedule.ProbeCount);
            }
        }
    }

    /// <summary>Whether this version supports the check type.</summary>
    public bool Supports(CheckKind kind) => kind is CheckKind.Ttl or CheckKind.Alias || _probes.ContainsKey(kind);

    /// <summary>Changes the settings while checks run.</summary>
    public void Configure(CheckSettings settings)
    {
        lock (_gate)
        {
            _settings = settings;
        }
    }

    /// <summary>
    /// Schedules a check, or removes it from the schedule if the new registration has nothing to run.
    /// </summary>
    public void Start(CheckEntry entry)
    {
        var now = Now;
        ChangeSchedule(() =>
        {
            if (entry.Type is { } type && CheckKinds.Get(type) != CheckKind.Alias)
            {
                _schedule.Add(entry.Check.CheckID, entry.Registration, type, now, entry.Check.Status);
            }
            else
            {
                _schedule.Remove(entry.Check.CheckID);
            }
        });
    }

    /// <summary>Removes a check from the schedule.</summary>
    public void Stop(string id) => ChangeSchedule(() => _schedule.Remove(id));

    /// <inheritdoc cref="CheckSchedule.RequestResult"/>
    public string? RequestResult(string id, TimeSpan since)
    {
        var now = Now;
        string? status = null;
        ChangeSchedule(() => status = _schedule.RequestResult(id, since, now));
        return status;
    }

    /// <summary>Sets the result of a TTL check and renews its TTL. False if the check is of another type.</summary>
    /// <param name="id">The check.</param>
    /// <param name="status">See <see cref="HealthStatus"/>.</param>
    /// <param name="output">The output; truncated if it is too long.</param>
    public bool TryReport(string id, string status, string output)
    {
        var now = Now;
        var cut = CheckOutput.Shorten(output, GetOutputMax(_local.View.Check(id)?.Type));
        var isTaken = false;
        ChangeSchedule(() => isTaken = _schedule.TryRenew(id, cut, now));
        if (isTaken)
        {
            Publish(id, null, status, cut, now);
        }

        return isTaken;
    }

    /// <summary>Writes a result to the local state, and logs it if it is the first or changes the status.</summary>
    public void Publish(string id, long? registration, string status, string output, TimeSpan now)
    {
        var change = BuildChange(id, registration, status, output, now);
        CheckEntry? before = null;
        var after = _local.Change(view =>
        {
            before = view.Check(id);
            return change(view);
        });
        CheckLog.Write(_logger, before, after.Check(id), output);
    }

    /// <summary>Runs checks until the agent stops, and then waits for the running probes.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var began = Now;
        ChangeSchedule(() => _schedule.RunSoon(began));
        var running = new List<Task>();
        try
        {
            while (true)
            {
                running.RemoveAll(static probe => probe.IsCompleted);
                while (TryTake(out var due))
                {
                    if (due.Probe is { } type)
                    {
                        running.Add(ProbeAsync(due, type, stopping));
                    }
                    else
                    {
                        Expire(due);
                    }
                }

                await _wake.WaitAsync(TimeToSleep(), stopping);
            }
        }
        finally
        {
            await Task.WhenAll(running);
        }
    }

    private Func<LocalView, LocalView> BuildChange(
        string id,
        long? registration,
        string status,
        string output,
        TimeSpan now
    )
    {
        lock (_gate)
        {
            var kept = _settings.DiscardOutput ? "" : output;
            var delay = _settings.UpdateInterval * (0.5 + _random.NextDouble());
            return view => view.WithResult(id, registration, status, kept, now, delay);
        }
    }

    private void Expire(DueCheck due)
    {
        LogExpired(_logger, due.Id);
        var expire = BuildChange(due.Id, due.Registration, HealthStatus.Critical, due.Expiry, Now);
        // A report renews the TTL before it publishes its result. Therefore either the renewal is visible here, or the
        // report's result overwrites the expiry. This takes _gate inside the local state's lock. No code takes the two
        // locks in the opposite order.
        _local.Change(view => IsRenewed(due.Id) ? view : expire(view));
    }

    private bool IsRenewed(string id)
    {
        lock (_gate)
        {
            return _schedule.IsRenewed(id);
        }
    }

    private bool TryTake(out DueCheck due)
    {
        var now = Now;
        lock (_gate)
        {
            if (_schedule.TakeExpired(now) is { } expired)
            {
                due = expired;
                return true;
            }

            if (HasRoom && _schedule.TakeProbe(now) is { } probe)
            {
                _underWay++;
                due = probe;
                return true;
            }
        }

        due = null!; // Undefined when the result is false.
        return false;
    }

    /// <summary>
    /// Changes the schedule, and wakes the loop if it would sleep beyond the next deadline. Every change of the
    /// schedule goes through this method, so that no deadline is missed.
    /// </summary>
    private void ChangeSchedule(Action change)
    {
        bool isEarlier;
        lock (_gate)
        {
            change();
            isEarlier = NextDeadline < _sleepsUntil;
        }

        if (isEarlier)
        {
            _wake.Raise();
        }
    }

    private TimeSpan TimeToSleep()
    {
        var now = Now;
        lock (_gate)
        {
            _sleepsUntil = NextDeadline;
            return _sleepsUntil == TimeSpan.MaxValue ? _sleepsUntil : _sleepsUntil - now;
        }
    }

    /// <summary>
    /// The next TTL expiry or probe. At the concurrency limit, probes are ignored until one finishes.
    /// </summary>
    private TimeSpan NextDeadline =>
        Min(_schedule.NextExpiry, HasRoom ? _schedule.NextProbe : null) ?? TimeSpan.MaxValue;

    /// <summary>
    /// Whether another probe may start. Each probe takes up to two file descriptors, and half of all descriptors are
    /// reserved for the API, gossip and Raft.
    /// </summary>
    private bool HasRoom => _underWay < Math.Min(UnderWayMax, _settings.OpenFilesMax / 4 ?? UnderWayMax);

    private static TimeSpan? Min(TimeSpan? one, TimeSpan? other) => one is null || other < one ? other : one;

    private async Task ProbeAsync(DueCheck due, CheckType type, CancellationToken stopping)
    {
        // Returns to the loop first, in case the probe blocks before its first await.
        await Task.Yield();
        type = _local.View.Exposed.GetValueOrDefault(due.Id)?.Redirect(type) ?? type;
        ProbeResult result;
        try
        {
            result = await _probes[CheckKinds.Get(type)]
                .ProbeAsync(new ProbeRequest(type, GetOutputMax(type)), stopping);
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested)
        {
            return;
        }
        catch (Exception unexpected)
        {
            // A defect in one probe must not stop the others: the exception is the result of its check.
            LogProbeFailed(_logger, due.Id, unexpected);
            result = new ProbeResult(HealthStatus.Critical, unexpected.Message);
        }

        Complete(due, result);
    }

    private void Complete(DueCheck due, ProbeResult result)
    {
        var now = Now;
        string? status = null;
        ChangeSchedule(() =>
        {
            _underWay--;
            status = _schedule.Complete(due.Id, due.Registration, result.Status, now);
        });
        if (status is not null)
        {
            Publish(due.Id, due.Registration, status, result.Output, now);
        }
    }

    private int GetOutputMax(CheckType? type)
    {
        lock (_gate)
        {
            return type is { OutputMaxSize: > 0 } own
                ? Math.Min(own.OutputMaxSize, _settings.OutputMax)
                : _settings.OutputMax;
        }
    }

    [LoggerMessage(LogLevel.Warning, "Check missed TTL, is now critical: check={Check}")]
    private static partial void LogExpired(ILogger logger, string check);

    [LoggerMessage(LogLevel.Error, "Unexpected exception in a probe; this is a bug, please report it: check={Check}")]
    private static partial void LogProbeFailed(ILogger logger, string check, Exception unexpected);
}
