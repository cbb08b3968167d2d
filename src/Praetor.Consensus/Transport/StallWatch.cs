using System.Threading.Channels;
using Praetor.Consensus.Core;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Closes a connection that has pending requests but makes no progress. Each reply, and each sent piece of a large
/// message, restarts the timeout. A large message may therefore take longer than the timeout.
/// </summary>
internal sealed class StallWatch : IDisposable
{
    /// <summary>Equals Consul's timeout for a Raft message.</summary>
    public static readonly TimeSpan StallMax = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly ChannelReader<RaftMessage> _pending;
    private readonly Action _giveUp;
    private readonly TimeProvider _time;
    private readonly ITimer _timer;
    private int _progress;
    private int _seen;
    private long _seenAt;
    private volatile bool _isStalled;

    /// <param name="pending">The requests that await a reply.</param>
    /// <param name="giveUp">Ends the connection.</param>
    /// <param name="time">The clock.</param>
    public StallWatch(ChannelReader<RaftMessage> pending, Action giveUp, TimeProvider time)
    {
        (_pending, _giveUp, _time, _seenAt) = (pending, giveUp, time, time.GetTimestamp());
        _timer = time.CreateTimer(static state => ((StallWatch)state!).CheckProgress(), this, Interval, Interval); // Not null: this.
    }

    public bool IsStalled => _isStalled;

    public void Progressed() => Interlocked.Increment(ref _progress);

    public void Dispose() => _timer.Dispose();

    /// <summary>
    /// Uses the elapsed time instead of counting calls, because timer calls bunch up after a thread pool stall.
    /// </summary>
    private void CheckProgress()
    {
        var progress = Volatile.Read(ref _progress);
        if (_pending.Count == 0 || progress != _seen)
        {
            (_seenAt, _seen) = (_time.GetTimestamp(), progress);
        }
        else if (_time.GetElapsedTime(_seenAt) >= StallMax)
        {
            _isStalled = true;
            _giveUp();
        }
    }
}
