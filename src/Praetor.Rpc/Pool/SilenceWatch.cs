using Praetor.Rpc.Yamux;

namespace Praetor.Rpc.Pool;

/// <summary>
/// Resets a connection on which calls wait while the server does not even respond to pings. A blocking query looks the
/// same on a quiet connection and on a dead one, so its client could miss that its lock is gone. Thread-safe.
/// </summary>
/// <remarks>
/// The watch counts its ticks instead of reading the clock, so that a pause of this process does not look like a silent
/// server. It pings a quiet server every 5 s, and resets the connection 10 to 12.5 s after the server's last frame.
/// </remarks>
internal sealed class SilenceWatch : IDisposable
{
    // The first silent tick sends a ping, so the server has 7.5 s to respond.
    private const int SilentTicksMax = 4;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2.5);

    private readonly YamuxSession _session;
    private readonly Action _reset;
    private readonly ITimer _timer;
    private int _waiting;

    // Guards the fields below, because ticks can overlap.
    private readonly Lock _gate = new();
    private long _heardAt;
    private int _silentTicks;

    /// <param name="reset">Resets the connection. It must not block.</param>
    public SilenceWatch(YamuxSession session, Action reset, TimeProvider time)
    {
        _session = session;
        _reset = reset;
        _heardAt = session.HeardAt;
        _timer = time.CreateTimer(_ => Tick(), null, Interval, Interval);
    }

    /// <summary>Call this before a call is sent.</summary>
    public void Begin() => Interlocked.Increment(ref _waiting);

    /// <summary>Call this once for each <see cref="Begin"/>.</summary>
    public void End() => Interlocked.Decrement(ref _waiting);

    public void Dispose() => _timer.Dispose();

    private void Tick()
    {
        switch (CountSilentTicks())
        {
            case 1:
                _session.Ping();
                break;
            case SilentTicksMax:
                _reset();
                break;
        }
    }

    private int CountSilentTicks()
    {
        lock (_gate)
        {
            var heardAt = _session.HeardAt;

            // A ping that was sent needs its response even if the calls have given up meanwhile.
            var isAwaited = _silentTicks > 0 || Volatile.Read(ref _waiting) > 0;
            _silentTicks = isAwaited && heardAt == _heardAt ? _silentTicks + 1 : 0;
            _heardAt = heardAt;
            return _silentTicks;
        }
    }
}
