namespace Praetor.Foundation.Loops;

/// <summary>
/// Cancels an operation that takes too long. <see cref="Restart"/> gives it more time, so that one that is slow and
/// makes progress is not cancelled.
/// </summary>
public sealed class ResettableTimeout : IDisposable
{
    private readonly CancellationTokenSource _late;
    private readonly CancellationTokenSource _ended;

    /// <param name="timeout">How long the first step may take; infinite to wait for <see cref="Restart"/>.</param>
    /// <param name="time">The clock.</param>
    /// <param name="stopping">Cancels the operation too.</param>
    public ResettableTimeout(TimeSpan timeout, TimeProvider time, CancellationToken stopping)
    {
        _late = new CancellationTokenSource(timeout, time);
        _ended = CancellationTokenSource.CreateLinkedTokenSource(_late.Token, stopping);
    }

    /// <summary>Cancelled when the time is up, or when the caller stops.</summary>
    public CancellationToken Token => _ended.Token;

    /// <summary>Whether the timeout has expired. A restart does not reset this.</summary>
    public bool IsOver => _late.IsCancellationRequested;

    /// <summary>Restarts the timer with the given timeout.</summary>
#pragma warning disable RS0030 // The source was created with a TimeProvider, whose timer this sets.
    public void Restart(TimeSpan timeout) => _late.CancelAfter(timeout);
#pragma warning restore RS0030

    /// <inheritdoc/>
    public void Dispose()
    {
        _ended.Dispose();
        _late.Dispose();
    }
}
