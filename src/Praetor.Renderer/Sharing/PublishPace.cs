using Praetor.Foundation.Loops;

namespace Praetor.Renderer.Sharing;

/// <summary>
/// Decides which answers the holder of a lock publishes, and how long it pauses afterwards. They are one value,
/// deflated as a whole because answers repeat each other, so each publication costs as much as all answers. Answers
/// that come in a pause replace each other. Pure.
/// </summary>
internal sealed class PublishPace
{
    // Encoding gets at most a quarter of the time, as passes do, but delays the other processes by no more than the
    // default max_stale.
    private const int PausePerEncodingTime = 3;
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);

    // The other processes run the queries themselves meanwhile, so these pauses delay no file.
    private static readonly Backoff Refusals = new(TimeSpan.FromSeconds(15), TimeSpan.FromMinutes(10));

    private (string Name, byte[] Body)[]? _last;
    private int _refusals;

    /// <summary>Whether the last value was too large, so that the entry has no answers.</summary>
    public bool IsRefused => _refusals > 0;

    /// <summary>
    /// Whether these answers differ from the last ones. A query keeps the same array until its answer changes.
    /// </summary>
    public bool Takes((string Name, byte[] Body)[] responses)
    {
        (var before, _last) = (_last, responses);
        return before?.SequenceEqual(responses) != true;
    }

    /// <summary>Notes that a value was written, and gives the pause.</summary>
    public TimeSpan AfterWrite(TimeSpan encoding)
    {
        _refusals = 0;
        return encoding * PausePerEncodingTime is var pause && pause < PauseMax ? pause : PauseMax;
    }

    /// <summary>Notes that a value was too large, and gives the pause.</summary>
    public TimeSpan AfterRefusal() => Refusals.After(++_refusals);
}
