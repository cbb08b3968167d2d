namespace Praetor.Server.Mesh.History;

/// <summary>
/// Divides the history into the intervals of a response: first minutes, of which the oldest may be shorter, and then single
/// steps. Steps and seconds count from the start of the leader's term. Pure.
/// </summary>
internal readonly struct TrafficWindow
{
    /// <summary>Twice the interval in which proxies report.</summary>
    public const int StepSeconds = 10;

    public const int StepsPerMinute = 60 / StepSeconds;

    /// <summary>The last five minutes have single steps. An hour of steps would take four times the memory.</summary>
    public const int SingleSteps = 5 * StepsPerMinute;

    private readonly int _first;
    private readonly int _firstSingle;
    private readonly int _minutes;
    private readonly int _end;

    /// <param name="first">The oldest step that is complete.</param>
    /// <param name="end">The first step for which reports can still arrive.</param>
    /// <param name="now">The current step.</param>
    public TrafficWindow(int first, int end, int now)
    {
        _first = first;
        _firstSingle = Math.Max(first, RoundDownToMinute(now - SingleSteps));
        _minutes = _firstSingle > first ? (_firstSingle - RoundDownToMinute(first)) / StepsPerMinute : 0;
        _end = Math.Max(end, _firstSingle);
    }

    public int IntervalCount => _minutes + _end - _firstSingle;

    private int FirstMinute => RoundDownToMinute(_first);

    public static int ToStep(double seconds) => (int)Math.Floor(seconds / StepSeconds);

    public static int RoundDownToMinute(int step) => step - (step % StepsPerMinute);

    /// <summary>Returns the index of the interval that contains the step, or null if there is none.</summary>
    public int? FindInterval(int step)
    {
        if (step < _first || step >= _end)
        {
            return null;
        }

        return step < _firstSingle ? (step - FirstMinute) / StepsPerMinute : _minutes + step - _firstSingle;
    }

    /// <summary>Returns the start of an interval in seconds, which is also the end of the previous interval.</summary>
    public long GetStart(int interval) =>
        (long)StepSeconds
        * (
            interval < _minutes
                ? Math.Max(_first, FirstMinute + (interval * StepsPerMinute))
                : _firstSingle + interval - _minutes
        );
}
