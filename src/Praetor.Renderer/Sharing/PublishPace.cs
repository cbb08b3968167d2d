using Praetor.Foundation.Loops;

namespace Praetor.Renderer.Sharing;

/// <summary>
/// Decides which responses a lock holder publishes, and how long it pauses afterwards. All responses are compressed as
/// one value, because they repeat each other. Each publication therefore encodes all of them. Of the updates during a
/// pause, only the latest is published. Pure.
/// </summary>
internal sealed class PublishPace
{
    // Encoding gets at most a quarter of the time, as passes do, but delays the other processes by no more than the
    // default max_stale.
    private const int PausePerEncodingTime = 3;
    private static readonly TimeSpan PauseMax = TimeSpan.FromSeconds(2);

    // The other processes run the queries themselves meanwhile, so these pauses delay no file.
    private static readonly Backoff Rejections = new(TimeSpan.FromSeconds(15), TimeSpan.FromMinutes(10));

    private (string Name, byte[] Body)[]? _last;
    private int _rejections;

    /// <summary>Whether the last value was too large, so that the entry has no responses.</summary>
    public bool IsRejected => _rejections > 0;

    /// <summary>
    /// Stores the responses, and returns whether they differ from the previous ones. Bodies are compared by reference,
    /// because a query keeps its array until the response changes.
    /// </summary>
    public bool Takes((string Name, byte[] Body)[] responses)
    {
        (var before, _last) = (_last, responses);
        return before?.SequenceEqual(responses) != true;
    }

    /// <summary>Notes that a value was written, and gives the pause.</summary>
    public TimeSpan AfterWrite(TimeSpan encoding)
    {
        _rejections = 0;
        return encoding * PausePerEncodingTime is var pause && pause < PauseMax ? pause : PauseMax;
    }

    /// <summary>Notes that a value was too large, and gives the pause.</summary>
    public TimeSpan AfterRejection() => Rejections.After(++_rejections);
}
