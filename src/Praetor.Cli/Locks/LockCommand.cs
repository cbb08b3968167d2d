using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Processes.Children;
using Praetor.RestClient;
using Praetor.RestClient.Locks;

namespace Praetor.Cli.Locks;

/// <summary>Runs a command while holding a lock or a semaphore slot: <c>lock</c>.</summary>
internal sealed class LockCommand : ApiCommand
{
    // The timeout for an agent that hangs. After the session's TTL, the servers may release the lock themselves.
    private static readonly TimeSpan ReleaseMax = TimeSpan.FromSeconds(15);

    // How long the child may take to exit before it is killed.
    private static readonly TimeSpan ExitTimeMax = TimeSpan.FromSeconds(5);

    // A supervisor signals all processes at once, and the child's exit can be noticed before this process's own signal.
    private static readonly TimeSpan SignalDelayMax = TimeSpan.FromMilliseconds(200);

    private readonly GoFlag<bool> _childExitCode;
    private readonly GoFlag<long> _limit;
    private readonly GoFlag<long> _monitorRetry;
    private readonly GoFlag<string> _name;
    private readonly GoFlag<bool> _passStdin;
    private readonly GoFlag<bool> _shell;
    private readonly GoFlag<GoDuration> _timeout;
    private readonly GoFlag<GoDuration> _try;
    private readonly GoFlag<bool> _verbose;

    public LockCommand()
        : base(HttpFlagKinds.Server)
    {
        _childExitCode = Flags.AddBool("child-exit-code", false, "Exits with code 2 if the child command fails.");
        _monitorRetry = Flags.AddInteger(
            "monitor-retry",
            3,
            "How many times to retry, one second apart, when the agent cannot confirm that the lock is still held."
        );
        _limit = Flags.AddInteger(
            "n",
            1,
            "The maximum number of holders. All processes that use the same prefix must pass the same number."
        );
        _name = Flags.AddString("name", "", "The name of the session. The default names the command and the prefix.");
        _passStdin = Flags.AddBool("pass-stdin", false, "Passes standard input to the child command.");
        _shell = Flags.AddBool("shell", true, "Runs the command in a shell. Pass -shell=false to run it directly.");
        _timeout = Flags.AddDuration(
            "timeout",
            GoDuration.Zero,
            "How long to wait for the lock. The default is 0, which means no limit."
        );
        _try = Flags.AddDuration("try", GoDuration.Zero, "The old name of -timeout.");
        _verbose = Flags.AddBool("verbose", false, "Shows each step.");
    }

    protected override string Usage => "praetor lock [options] PREFIX COMMAND...";

    protected override string Description =>
        """
            Acquires a lock in the KV store, and runs a child command while holding the
            lock. The child is terminated if the lock is lost or this process is
            interrupted. With -n greater than 1, the lock is a semaphore that up to n
            processes can hold.

                $ praetor lock service/billing/leader ./run-billing.sh
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count < 2)
        {
            return Fail(context, "Key prefix and child command must be specified");
        }

        if (_limit.Value <= 0)
        {
            return Fail(context, "Lock holder limit must be positive");
        }

        if (_monitorRetry.Value < 0)
        {
            return Fail(context, "Number for 'monitor-retry' must be >= 0");
        }

        if (_timeout.Value < GoDuration.Zero || _try.Value < GoDuration.Zero)
        {
            return Fail(context, "Timeout must be positive");
        }

        return await RequestAsync(
            context,
            "Lock acquisition failed",
            async client =>
            {
                // Until the client has read its token file, which may hang, a signal must terminate the process.
                using var ended = EndSignal.IncludingQuit(context, cancellationToken);
                var prefix = arguments[0].Trim('/');
                await using var taken = LockAt(client, prefix, string.Join(' ', arguments.Skip(1)), context);
                return await AcquireAsync(context, taken, ended.Token)
                    ? await HoldAsync(context, taken, [.. arguments.Skip(1)], ended.Token)
                    : Fail(context, "Shutdown triggered or timeout during lock acquisition");
            }
        );
    }

    private DistributedLock LockAt(ApiClient client, string prefix, string command, CommandContext context)
    {
        var settings = new LockSettings
        {
            SessionName = _name.Value.Length > 0 ? _name.Value : $"Consul lock for '{command}' at '{prefix}'",
            MonitorRetries = int.CreateSaturating(_monitorRetry.Value),
        };
        prefix = GoPath.Clean($"/{prefix}")[1..];
        if (_limit.Value > 1)
        {
            Explain(context, $"Setting up semaphore (limit {_limit.Value}) at prefix: {prefix}");
            return new SemaphoreLock(
                client,
                prefix,
                (int)Math.Min(_limit.Value, int.MaxValue),
                settings,
                context.Clock
            );
        }

        var lockKey = prefix.Length > 0 ? $"{prefix}/.lock" : ".lock";
        Explain(context, $"Setting up lock at path: {lockKey}");
        return new ExclusiveLock(client, lockKey, settings, context.Clock);
    }

    /// <summary>Returns false after a timeout or a signal.</summary>
    private async Task<bool> AcquireAsync(CommandContext context, DistributedLock taken, CancellationToken ended)
    {
        Explain(context, "Attempting lock acquisition");
        using var slow = CancellationTokenSource.CreateLinkedTokenSource(ended);
        var timeout = _timeout.Value == GoDuration.Zero ? _try.Value : _timeout.Value;
        if (timeout > GoDuration.Zero)
        {
            slow.CancelAfter(timeout.ToTimeout());
        }

        try
        {
            await taken.AcquireAsync(slow.Token, ended);
            return true;
        }
        catch (OperationCanceledException) when (slow.IsCancellationRequested || ended.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Runs the command, and then releases the lock.</summary>
    private async Task<int> HoldAsync(
        CommandContext context,
        DistributedLock taken,
        IReadOnlyList<string> command,
        CancellationToken ended
    )
    {
        Explain(context, "Starting handler");
        var (isEnded, failure) = await RunAsync(context, taken, command, ended);
        if (failure is not null)
        {
            context.Error.WriteFailure($"Error running handler: {failure}");
        }

        Explain(context, "Child terminated, releasing lock");
        try
        {
            await taken.ReleaseAsync().WaitAsync(ReleaseMax, context.Clock, CancellationToken.None);
            var isClean = await taken.CleanUpAsync().WaitAsync(ReleaseMax, context.Clock, CancellationToken.None);
            Explain(context, isClean ? "Cleanup succeeded" : "Cleanup aborted, lock in use");
        }
        catch (Exception rejected) when (rejected is ApiException or TimeoutException)
        {
            return Fail(context, $"Lock release failed: {rejected.Message}");
        }

        return !isEnded ? ExitCodes.Failure
            : failure is not null && _childExitCode.Value ? ExitCodes.ChildFailed
            : ExitCodes.Success;
    }

    /// <summary>Runs the command until it exits, the lock is lost or a signal arrives.</summary>
    /// <returns>Whether the command exited by itself, and its error if it failed.</returns>
    private async Task<(bool IsEnded, string? Failure)> RunAsync(
        CommandContext context,
        DistributedLock taken,
        IReadOnlyList<string> command,
        CancellationToken ended
    )
    {
        try
        {
            using var child = ChildProcess.Start(
                ChildCommand.Create(command, _shell.Value) with
                {
                    SharesInput = _passStdin.Value,
                    AdoptsOrphans = true,
                    EditEnvironment = static it => it["CONSUL_LOCK_HELD"] = "true",
                }
            );
            using var over = CancellationTokenSource.CreateLinkedTokenSource(ended);
            var exited = child.RunAsync(input: default, CancellationToken.None);
            var lost = taken.WaitUntilLostAsync(over.Token);
            var isEnded = await Task.WhenAny(exited, lost) == exited;
            if (!isEnded || (child.HasOrphans && await IsInterruptedAsync(child, lost)))
            {
                var isLost = lost.IsCompletedSuccessfully;
                if (isLost)
                {
                    context.Error.Log($"Lock lost: {await lost}");
                }

                Explain(
                    context,
                    isEnded
                        ? "Child interrupted, killing its remaining processes"
                        : $"{(isLost ? "Lock lost" : "Shutdown triggered")}, killing child"
                );
                await StopAsync(context, child);
            }

            await exited;
            over.Cancel();
            await EndedAsync(lost);
            return (isEnded, isEnded ? child.Failure : null);
        }
        catch (ChildStartException missing)
        {
            return (true, missing.Message);
        }
    }

    /// <summary>Whether a signal or a lost lock has ended the child. Otherwise, it has left a daemon behind on purpose.</summary>
    /// <param name="lost">Completes when the lock is lost, or when this process gets a signal.</param>
    private static async Task<bool> IsInterruptedAsync(ChildProcess child, Task lost) =>
        child.IsTerminatedBySignal || await Task.WhenAny(lost, Task.Delay(SignalDelayMax, TimeProvider.System)) == lost;

    // Releasing the lock before the job has exited would let a second job run beside it.
    private static Task StopAsync(CommandContext context, ChildProcess child) =>
        child.StopAsync(
            ChildProcess.Terminate,
            withDescendants: true,
            ExitTimeMax,
            () =>
                context.Error.Log("The job belongs to another user, and cannot be terminated. Waiting for it to exit.")
        );

    private static async Task EndedAsync(Task watching)
    {
        try
        {
            await watching;
        }
        catch (OperationCanceledException)
        {
            // The lock need not be watched any more.
        }
    }

    private void Explain(CommandContext context, string step)
    {
        if (_verbose.Value)
        {
            // A failed write must not leave the child running without the lock.
            context.Output.Log(step);
        }
    }
}
