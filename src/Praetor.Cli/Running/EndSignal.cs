using System.Runtime.InteropServices;

namespace Praetor.Cli.Running;

/// <summary>
/// Turns SIGINT and SIGTERM into a cancellation, so that a command can clean up instead of being terminated.
/// </summary>
public sealed class EndSignal : IDisposable
{
    private readonly CancellationTokenSource _ended;
    private readonly IDisposable _registration;
    private readonly PosixSignalRegistration[] _others;

    /// <param name="context">Delivers the signals.</param>
    /// <param name="cancellationToken">Cancels the token as well.</param>
    public EndSignal(CommandContext context, CancellationToken cancellationToken)
        : this(context, others: [], cancellationToken) { }

    private EndSignal(CommandContext context, PosixSignal[] others, CancellationToken cancellationToken)
    {
        _ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        _registration = context.OnEndSignal(_ended.Cancel);
        _others = [.. others.Select(it => PosixSignalRegistration.Create(it, Cancel))];
    }

    public CancellationToken Token => _ended.Token;

    /// <summary>
    /// Also handles SIGHUP, for a command that must undo its work when its terminal or SSH session is closed.
    /// </summary>
    public static EndSignal IncludingHangUp(CommandContext context, CancellationToken cancellationToken) =>
        new(context, [PosixSignal.SIGHUP], cancellationToken);

    /// <summary>Also handles SIGHUP and SIGQUIT, for a command whose children must not outlive it.</summary>
    public static EndSignal IncludingQuit(CommandContext context, CancellationToken cancellationToken) =>
        new(context, [PosixSignal.SIGHUP, PosixSignal.SIGQUIT], cancellationToken);

    public void Dispose()
    {
        Array.ForEach(_others, static it => it.Dispose());
        _registration.Dispose();
        _ended.Dispose();
    }

    private void Cancel(PosixSignalContext signal)
    {
        signal.Cancel = true;
        _ended.Cancel();
    }
}
