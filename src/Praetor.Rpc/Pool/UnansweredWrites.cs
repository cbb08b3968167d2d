using Praetor.Rpc.Yamux;

namespace Praetor.Rpc.Pool;

/// <summary>
/// Resets a connection on which a write has failed without a response while the server is silent. The kernel would
/// otherwise deliver that write when the network heals, and the write could undo a later one. Thread-safe.
/// </summary>
/// <remarks>
/// A reset fails all calls on the connection, and any client can give up on its own write. The connection is therefore
/// reset only if the server has not even responded to pings. If the server's host still acknowledges packets, the server
/// has only paused and already has the write, so the reset waits for the other writes. It does not wait if the network
/// is down, or if the agent itself gives up on the server.
/// </remarks>
internal sealed class UnansweredWrites : IDisposable
{
    // Most writes complete sooner, and cause no ping.
    private static readonly TimeSpan PingInterval = TimeSpan.FromMilliseconds(250);

    // An agent gives up on a lost server after a second at the earliest, so the reset then comes before the error.
    private static readonly TimeSpan SilenceMax = TimeSpan.FromMilliseconds(750);

    private readonly YamuxSession _session;
    private readonly Action _reset;
    private readonly Func<TimeSpan?> _readAckAge;
    private readonly TimeProvider _time;
    private readonly ITimer _timer;

    // Guards the fields below, and the changes of the timer. The times are timestamps.
    private readonly Lock _gate = new();
    private int _waiting;
    private long _watchedSince;
    private long? _failedAt;
    private bool _isGivenUp;

    /// <param name="reset">Resets the connection. It must not block, and may be called more than once.</param>
    /// <param name="readAckAge">Returns the time since the last TCP acknowledgement, or null if that is unknown.</param>
    public UnansweredWrites(YamuxSession session, Action reset, Func<TimeSpan?> readAckAge, TimeProvider time)
    {
        (_session, _reset, _readAckAge, _time) = (session, reset, readAckAge, time);
        _timer = time.CreateTimer(_ => PingAndCheck(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    /// <summary>Call this before a write is sent.</summary>
    public void Begin()
    {
        lock (_gate)
        {
            if (_waiting++ == 0 && _failedAt is null)
            {
                _watchedSince = _time.GetTimestamp();
                _timer.Change(PingInterval, PingInterval);
            }
        }
    }

    /// <summary>Call this once for each <see cref="Begin"/>, before the caller gets its result.</summary>
    public void End(bool hasResponse)
    {
        lock (_gate)
        {
            _waiting--;
            _failedAt = hasResponse ? _failedAt : _time.GetTimestamp();
        }

        Check();
    }

    /// <summary>Call this after <see cref="End"/> if the agent has failed the write, and not the write's client.</summary>
    public void GiveUp()
    {
        lock (_gate)
        {
            _isGivenUp = true;
        }

        Check();
    }

    /// <summary>Resets the connection if a write may still be in the kernel's buffer. A normal close would send it.</summary>
    public void Dispose()
    {
        _timer.Dispose();
        bool isUnanswered;
        lock (_gate)
        {
            isUnanswered = _waiting > 0 || _failedAt is not null;
        }

        if (isUnanswered)
        {
            _reset();
        }
    }

    // The pings give the host something to acknowledge.
    private bool IsHostResponding() => _readAckAge() < SilenceMax;

    private void PingAndCheck()
    {
        _session.Ping();
        Check();
    }

    private void Check()
    {
        bool needsReset;
        lock (_gate)
        {
            var heardAt = _session.HeardAt;
            _failedAt = heardAt > _failedAt ? null : _failedAt;
            _isGivenUp &= _failedAt is not null;
            needsReset =
                _failedAt is not null
                && _time.GetElapsedTime(Math.Max(heardAt, _watchedSince)) >= SilenceMax
                && (_waiting == 0 || _isGivenUp || !IsHostResponding());
            if (!needsReset && (_waiting > 0 || _failedAt is not null))
            {
                return;
            }

            _timer.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        if (needsReset)
        {
            _reset();
        }
    }
}
