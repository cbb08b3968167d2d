namespace Praetor.Cli.Running;

/// <summary>
/// Turns SIGINT and SIGTERM into a cancellation, so that a command can clean up instead of being terminated.
/// </summary>
public sealed class EndSignal : IDisposable
{
    private readonly CancellationTokenSource _ended;
    private readonly IDisposable _registration;

    /// <param name="context">Delivers the signals.</param>
    /// <param name="cancellationToken">Cancels the token as well.</param>
    public EndSignal(CommandContext context, CancellationToken cancellationToken)
    {
        _ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        _registration = context.OnEndSignal(_ended.Cancel);
    }

    public CancellationToken Token => _ended.Token;

    public void Dispose()
    {
        _registration.Dispose();
        _ended.Dispose();
    }
}
