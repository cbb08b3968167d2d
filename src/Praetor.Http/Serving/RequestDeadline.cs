namespace Praetor.Http.Serving;

/// <summary>
/// Runs an action if a request lasts longer than a timeout. Kestrel has only minimum data rates for bodies and
/// responses, and no deadlines.
/// </summary>
internal sealed class RequestDeadline : IDisposable
{
    private readonly CancellationTokenSource _timer;
    private readonly CancellationTokenRegistration _expiry;

    public RequestDeadline(TimeSpan timeout, Action expired)
    {
        _timer = new CancellationTokenSource(timeout, TimeProvider.System);
        _expiry = _timer.Token.Register(expired);
    }

    /// <summary>Waits for a running action, so that the action cannot affect the connection's next request.</summary>
    public void Dispose()
    {
        _expiry.Dispose();
        _timer.Dispose();
    }
}
