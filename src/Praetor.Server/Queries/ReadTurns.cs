using Praetor.Foundation.Loops;
using Praetor.Server.Requests;

namespace Praetor.Server.Queries;

/// <summary>
/// Lets the reads of a token and a method take turns while they use much of the processors. A read collects its records before rights are
/// applied, and one write can wake thousands of reads: without turns they would fill the thread pool, and Raft would miss its heartbeats.
/// From any thread.
/// </summary>
/// <param name="processors">How many the process may use.</param>
/// <param name="time">The clock.</param>
internal sealed class ReadTurns(int processors, TimeProvider time)
{
    // Reads may use a quarter of the processors without turns. That is less than the turns give, so that reads stay in turns while they queue.
    private const int ShareDivisor = 4;

    // How far the reads may be ahead of their share: far below a timeout of Raft. The debt is limited, so that turns end soon after a burst.
    private static readonly TimeSpan DebtFree = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan DebtMax = TimeSpan.FromSeconds(1);

    private readonly AsyncSlots _turns = new(Math.Max(1, processors / 2));
    private readonly long _began = time.GetTimestamp();

    // When the debt is paid, by the hash of token and method, so that the memory is fixed. Without a lock: a lost update forgives one read.
    private readonly TimeSpan[] _paidAt = new TimeSpan[4096];

    private TimeSpan Now => time.GetElapsedTime(_began);

    /// <summary>Runs a read: at once, or in its turn. A caller that may do everything never waits, since it has other ways to stop a server.</summary>
    /// <param name="read">Gets the arguments. It must not wait for anything but the processor.</param>
    /// <exception cref="OperationCanceledException">The client has disconnected.</exception>
    public ValueTask<TResult> RunAsync<TArguments, TResult>(
        Caller caller,
        TArguments arguments,
        Func<TArguments, TResult> read,
        CancellationToken cancellationToken
    )
    {
        if (caller.Rights.AllowsEverything)
        {
            return ValueTask.FromResult(read(arguments));
        }

        var account = (int)((uint)HashCode.Combine(caller.Rights.AccessorId, caller.Method) % _paidAt.Length);
        return _paidAt[account] - Now > DebtFree
            ? RunInTurnAsync(account, arguments, read, cancellationToken)
            : ValueTask.FromResult(RunCharged(account, arguments, read));
    }

    private async ValueTask<TResult> RunInTurnAsync<TArguments, TResult>(
        int account,
        TArguments arguments,
        Func<TArguments, TResult> read,
        CancellationToken cancellationToken
    )
    {
        await _turns.AcquireAsync(cancellationToken);
        try
        {
            // Behind the work that waits for a thread.
            await Task.Yield();
            return RunCharged(account, arguments, read);
        }
        finally
        {
            _turns.Release();
        }
    }

    private TResult RunCharged<TArguments, TResult>(int account, TArguments arguments, Func<TArguments, TResult> read)
    {
        var began = Now;
        var result = read(arguments);
        var ended = Now;
        var debt = Math.Max(0, (_paidAt[account] - began).Ticks) + ((ended - began).Ticks * ShareDivisor / processors);
        _paidAt[account] = began + TimeSpan.FromTicks(Math.Min(debt, (ended - began + DebtMax).Ticks));
        return result;
    }
}
