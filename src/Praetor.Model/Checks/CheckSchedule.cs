using Praetor.Model.Catalog;
using Praetor.Model.Services;

namespace Praetor.Model.Checks;

/// <summary>
/// Decides when each check is due, and which status follows from its results. Pure: the caller passes the time and a
/// Random. All times are since the caller's start.
/// </summary>
public sealed class CheckSchedule(Random random)
{
    /// <summary>Shorter intervals are raised to this value, as in Consul.</summary>
    public static readonly TimeSpan IntervalMin = TimeSpan.FromSeconds(1);

    // RunSoon spreads the probes over this time, but starts at most about 100 probes per second.
    private static readonly TimeSpan SoonSpreadMin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan SoonSpreadPerProbe = TimeSpan.FromMilliseconds(10);

    private readonly Dictionary<string, Scheduled> _checks = new(StringComparer.Ordinal);

    // TTL deadlines and probe deadlines are separate, because expiries must not queue behind probes that wait for the
    // concurrency limit. Each check has at most one deadline, which a report moves.
    private readonly SortedSet<Scheduled> _expiries = new(Scheduled.ByDeadline);
    private readonly SortedSet<Scheduled> _runs = new(Scheduled.ByDeadline);
    private long _armed;

    /// <summary>The number of TTL checks.</summary>
    public int TtlCount => _checks.Values.Count(static check => check.Kind == CheckKind.Ttl);

    /// <summary>The number of checks that use a probe.</summary>
    public int ProbeCount => _checks.Count - TtlCount;

    /// <summary>When the next TTL expires; null if there is none.</summary>
    public TimeSpan? NextExpiry => _expiries.Min?.Due;

    /// <summary>When the next probe is due; null if there is none.</summary>
    public TimeSpan? NextProbe => _runs.Min?.Due;

    /// <summary>How many deadlines are kept; no more than there are checks.</summary>
    public int DeadlineCount => _expiries.Count + _runs.Count;

    /// <summary>Schedules a check. It replaces one with the same ID, whose last report it keeps.</summary>
    /// <param name="id">The check.</param>
    /// <param name="registration">Distinguishes registrations with the same ID. Adding one again changes nothing.</param>
    /// <param name="type">The check's definition. It must not be an alias check, which has no deadlines.</param>
    /// <param name="now">The time.</param>
    /// <param name="status">The check's current status, from which the thresholds count.</param>
    public void Add(string id, long registration, CheckType type, TimeSpan now, string status = HealthStatus.Critical)
    {
        var replaced = _checks.GetValueOrDefault(id);
        if (replaced?.Registration == registration)
        {
            return;
        }

        var check = new Scheduled(id, registration, type, status) { LastOutput = replaced?.LastOutput ?? "" };
        Remove(id);
        _checks.Add(id, check);
        Arm(check, now + (check.Kind == CheckKind.Ttl ? type.Ttl.ToTimeSpan() : ChooseDelay(check.Interval)));
    }

    /// <summary>
    /// Makes all scheduled probes due within a few seconds. An agent calls this at its start, because a check would
    /// otherwise lack a result for up to a whole interval.
    /// </summary>
    public void RunSoon(TimeSpan now)
    {
        var needed = SoonSpreadPerProbe * _runs.Count;
        var spread = needed > SoonSpreadMin ? needed : SoonSpreadMin;
        foreach (var check in _runs.ToList())
        {
            Arm(check, now + ChooseDelay(spread < check.Interval ? spread : check.Interval));
        }
    }

    /// <summary>
    /// Returns the status that the latest probe has found, before the thresholds, if that probe began at or after
    /// <paramref name="since"/>. Otherwise returns null, and makes a probe due as early as
    /// <see cref="IntervalMin"/> allows. A running probe finishes first. A check without a probe counts as passing.
    /// </summary>
    public string? RequestResult(string id, TimeSpan since, TimeSpan now)
    {
        if (!_checks.TryGetValue(id, out var check) || check.Kind == CheckKind.Ttl)
        {
            return HealthStatus.Passing;
        }

        if (check.LastResult is { } last && last.Began >= since)
        {
            return last.Status;
        }

        var earliest = check.Began + IntervalMin is { } rested && rested > now ? rested : now;
        if (_runs.Contains(check) && earliest < check.Due)
        {
            Arm(check, earliest);
        }

        return null;
    }

    /// <summary>Removes a check with its deadline.</summary>
    public void Remove(string id)
    {
        if (_checks.Remove(id, out var check))
        {
            ChooseDeadlines(check).Remove(check);
        }
    }

    /// <summary>Records a service's report and restarts the TTL. Returns false if this is not a TTL check.</summary>
    public bool TryRenew(string id, string output, TimeSpan now)
    {
        if (!_checks.TryGetValue(id, out var check) || check.Kind != CheckKind.Ttl)
        {
            return false;
        }

        check.LastOutput = output;
        Arm(check, now + check.Type.Ttl.ToTimeSpan());
        return true;
    }

    /// <summary>
    /// Removes and returns the next expired TTL; null if there is none. The next report sets a new deadline.
    /// </summary>
    public DueCheck? TakeExpired(TimeSpan now) =>
        Take(_expiries, now) is { } check ? new DueCheck(check.Id, check.Registration, null, Expire(check)) : null;

    /// <summary>Whether a TTL check has a deadline: false from its expiry until the next report.</summary>
    public bool IsRenewed(string id) => _checks.TryGetValue(id, out var check) && _expiries.Contains(check);

    /// <summary>
    /// Removes and returns the probe that has been due for longest; null if none is. Its result sets a new deadline.
    /// </summary>
    public DueCheck? TakeProbe(TimeSpan now)
    {
        if (Take(_runs, now) is not { } check)
        {
            return null;
        }

        check.Began = now;
        return new DueCheck(check.Id, check.Registration, check.Type, "");
    }

    /// <summary>Counts a probe's result and sets the deadline of the next run.</summary>
    /// <returns>The check's new status; null if it does not change, or the check was removed.</returns>
    public string? Complete(string id, long registration, string status, TimeSpan now)
    {
        if (!_checks.TryGetValue(id, out var check) || check.Registration != registration)
        {
            return null;
        }

        check.LastResult = check.Began is { } began ? (began, status) : null;
        Arm(check, NextRun(check, now));
        return check.Thresholds.Evaluate(status);
    }

    /// <summary>
    /// The next run is a whole number of intervals after the last deadline, and at least half an interval from now. If
    /// the interval started at the end of a run, checks that a busy host had delayed would run together from then on.
    /// </summary>
    private static TimeSpan NextRun(Scheduled check, TimeSpan now)
    {
        var intervals = Math.Ceiling((now - check.Due) / check.Interval + 0.5);
        return check.Due + check.Interval * Math.Max(intervals, 1);
    }

    /// <summary>The output of an expired check. It replaces the last output, so that the text is stored once.</summary>
    private static string Expire(Scheduled check)
    {
        const string Prefix = "TTL expired (last output before timeout follows): ";
        if (check.LastOutput.Length > 0 && !check.LastOutput.StartsWith(Prefix, StringComparison.Ordinal))
        {
            check.LastOutput = Prefix + check.LastOutput;
        }

        return check.LastOutput.Length == 0 ? "TTL expired" : check.LastOutput;
    }

#pragma warning disable RS0030 // The caller supplies the random numbers, and the state machine never uses this class.
    private TimeSpan ChooseDelay(TimeSpan max) => max * random.NextDouble();
#pragma warning restore RS0030

    private SortedSet<Scheduled> ChooseDeadlines(Scheduled check) => check.Kind == CheckKind.Ttl ? _expiries : _runs;

    private void Arm(Scheduled check, TimeSpan due)
    {
        // Remove the check first, because the set is sorted by the fields that change here.
        ChooseDeadlines(check).Remove(check);
        check.Due = due;
        check.Armed = ++_armed;
        ChooseDeadlines(check).Add(check);
    }

    private static Scheduled? Take(SortedSet<Scheduled> deadlines, TimeSpan now)
    {
        if (deadlines.Min is not { } check || check.Due > now)
        {
            return null;
        }

        deadlines.Remove(check);
        return check;
    }

    private sealed class Scheduled(string id, long registration, CheckType type, string status)
    {
        /// <summary>Orders by deadline, and then by when the deadline was set, so that no check starves.</summary>
        public static readonly IComparer<Scheduled> ByDeadline = Comparer<Scheduled>.Create(
            static (left, right) => (left.Due, left.Armed).CompareTo((right.Due, right.Armed))
        );

        public string Id => id;

        public long Registration => registration;

        public CheckType Type => type;

        public CheckKind Kind { get; } = CheckKinds.Get(type);

        public TimeSpan Interval { get; } =
            type.Interval.ToTimeSpan() > IntervalMin ? type.Interval.ToTimeSpan() : IntervalMin;

        public CheckThresholds Thresholds { get; } = new(type, status);

        public string LastOutput { get; set; } = "";

        /// <summary>When the latest probe began; null before the first one.</summary>
        public TimeSpan? Began { get; set; }

        public (TimeSpan Began, string Status)? LastResult { get; set; }

        /// <summary>When it expires or runs next.</summary>
        public TimeSpan Due { get; set; }

        /// <summary>The deadline's sequence number, which is unique across all checks.</summary>
        public long Armed { get; set; }
    }
}

/// <summary>A check whose deadline has passed.</summary>
/// <param name="Id">The check.</param>
/// <param name="Registration">Distinguishes registrations with the same ID.</param>
/// <param name="Probe">What to run; null for an expired TTL.</param>
/// <param name="Expiry">The output of an expired TTL check.</param>
public sealed record DueCheck(string Id, long Registration, CheckType? Probe, string Expiry);
