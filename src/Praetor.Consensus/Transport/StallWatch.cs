using System.Threading.Channels;
using Praetor.Consensus.Core;

namespace Praetor.Consensus.Transport;

/// <summary>
/// Gives up a connection on which requests wait for replies and nothing moves: no reply has come, and no piece of a
/// large message was taken, for as long as Consul waits. The time is that without progress: a large message may take
/// longer.
/// </summary>
internal sealed class StallWatch : IDisposable
{
    /// <summary>As Consul's timeout for a Raft message.</summary>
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

    /// <param name="pending">The requests that were sent and not answered.</param>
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
    /// Measures the time and does not count its calls: after a stall of the thread pool they all come at once.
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
