namespace Praetor.Hosting;

/// <summary>What a request says about the instance that it was sent to.</summary>
internal enum RequestOutcome
{
    /// <summary>The instance responded, and did not report a failure of its own.</summary>
    Success,

    /// <summary>The instance responded with a 5xx status, or with the gRPC equivalent.</summary>
    ServerError,

    /// <summary>The connection could not be opened, or it broke.</summary>
    ConnectionFailure,

    /// <summary>The request was given up. A handler cannot tell a timeout from another cancellation.</summary>
    Abandoned,
}

/// <summary>The recent requests to one address, which decide whether it is avoided. It is thread-safe.</summary>
internal sealed class InstanceRecord(TimeProvider time)
{
    // Both numbers stay below the 10 failures at which the standard resilience handler can open its circuit.
    private const int FailuresMax = 3;
    private const int UnansweredMax = 5;

    // A crashed instance stays in the catalog for up to 15 seconds, so about two requests try it.
    private static readonly TimeSpan AvoidanceTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(1);

    private readonly object _gate = new();
    private int _failures;
    private long _failedAt;
    private volatile bool _hasLostConnection;
    private int _pending;
    private long _requestedAt;

    // The time of the last response, or of the request that ended an idle time.
    private long _silentSince = time.GetTimestamp();

    /// <summary>After the time of avoidance, one more failure is enough to start it again.</summary>
    public bool IsFailing =>
        Volatile.Read(ref _failures) >= FailuresMax && time.GetElapsedTime(FailedAt) < AvoidanceTime;

    /// <summary>Whether the instance is failing, and has not responded since a connection to it failed.</summary>
    public bool IsUnreachable => _hasLostConnection && IsFailing;

    public long FailedAt => Volatile.Read(ref _failedAt);

    /// <summary>The number of requests that wait for the headers of their response.</summary>
    public int Pending => Volatile.Read(ref _pending);

    /// <summary>
    /// A frozen instance would otherwise collect requests until the first of them times out. A healthy instance with idle
    /// streams looks the same, so the property turns false a second after the last request, which allows a trial request.
    /// </summary>
    public bool IsSilent =>
        Pending >= UnansweredMax
        && Silence >= SilenceMax
        && time.GetElapsedTime(Volatile.Read(ref _requestedAt)) < SilenceMax;

    public bool IsIdle => Pending == 0 && !IsFailing && Silence > 6 * AvoidanceTime;

    private TimeSpan Silence => time.GetElapsedTime(Volatile.Read(ref _silentSince));

    public void Begin()
    {
        lock (_gate)
        {
            _requestedAt = time.GetTimestamp();
            _silentSince = _pending++ == 0 ? _requestedAt : _silentSince;
        }
    }

    public void End(RequestOutcome outcome)
    {
        lock (_gate)
        {
            _pending--;
            if (outcome is not RequestOutcome.Abandoned)
            {
                _hasLostConnection = outcome is RequestOutcome.ConnectionFailure;
            }

            if (outcome is RequestOutcome.Success)
            {
                _failures = 0;
                _silentSince = time.GetTimestamp();
                return;
            }

            _failures =
                outcome is RequestOutcome.ConnectionFailure ? FailuresMax : Math.Min(_failures + 1, FailuresMax);
            _failedAt = time.GetTimestamp();
        }
    }
}
