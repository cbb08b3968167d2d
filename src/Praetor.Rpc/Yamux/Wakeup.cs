using System.IO.Pipelines;
using System.Runtime.CompilerServices;
using Praetor.Foundation;

namespace Praetor.Rpc.Yamux;

/// <summary>
/// The continuation of a pipe's reader that a flush has made ready. The writer decides where it runs, because waking another
/// thread costs more than a small call. The default value has nothing to run.
/// </summary>
/// <remarks>Call exactly one of <see cref="RunHere"/>, <see cref="RunAfter"/> and <see cref="Queue"/>.</remarks>
internal readonly struct Wakeup(Action<object?>? continuation, object? state)
{
    // A request's reader runs on the receiving thread, and its reply then runs the sender.
    private const int DepthMax = 2;

    /// <summary>The options of a pipe without a limit whose writer calls <see cref="Flush"/>.</summary>
    public static readonly PipeOptions Options = new(
        readerScheduler: new Catcher(),
        pauseWriterThreshold: 0,
        useSynchronizationContext: false
    );

    [ThreadStatic]
    private static bool IsCatching;

    [ThreadStatic]
    private static Wakeup Caught;

    [ThreadStatic]
    private static int Depth;

    /// <summary>Whether the calling code runs inside <see cref="RunHere"/>, and keeps that method's caller waiting.</summary>
    public static bool IsBorrowingThread => Depth > 0;

    /// <summary>Flushes a pipe that has <see cref="Options"/>, and returns its reader's continuation if it was waiting.</summary>
    public static Wakeup Flush(PipeWriter writer)
    {
        IsCatching = true;
        try
        {
            Invariant.Check(writer.FlushAsync().AsTask().IsCompleted, "a pipe without a limit takes everything");
            return Caught;
        }
        finally
        {
            IsCatching = false;
            Caught = default;
        }
    }

    /// <summary>Leaves the continuation to the thread pool.</summary>
    public void Queue()
    {
        if (continuation is not null)
        {
            PipeScheduler.ThreadPool.Schedule(continuation, state);
        }
    }

    /// <summary>Runs the continuation until its next wait, unless this thread belongs to a loop. Hold no lock.</summary>
    public void RunHere()
    {
        if (continuation is null || Depth == DepthMax || !Thread.CurrentThread.IsThreadPoolThread)
        {
            Queue();
            return;
        }

        // The continuation must not become a part of the caller's request.
        var context = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(null);
        Depth++;
        try
        {
            continuation(state);
        }
        finally
        {
            Depth--;
            SynchronizationContext.SetSynchronizationContext(context);
        }
    }

    /// <summary>
    /// Returns an awaitable for a read. The continuation runs on this thread once the caller is waiting for that read, so it
    /// cannot delay the caller: another thread resumes the caller when the read completes.
    /// </summary>
    public Awaiter RunAfter(ValueTask<ReadResult> read)
    {
        if (!read.IsCompleted)
        {
            return new(read.GetAwaiter(), this);
        }

        Queue();
        return new(read.GetAwaiter(), default);
    }

    internal readonly struct Awaiter(ValueTaskAwaiter<ReadResult> read, Wakeup wakeup) : ICriticalNotifyCompletion
    {
        // Stays false if the read has completed meanwhile, because only a suspension runs the wakeup.
        public bool IsCompleted => !wakeup.IsPending && read.IsCompleted;

        public Awaiter GetAwaiter() => this;

#pragma warning disable VSTHRD002 // An await calls this method only when the read has completed.
        public ReadResult GetResult() => read.GetResult();
#pragma warning restore VSTHRD002

        public void OnCompleted(Action resume)
        {
            var copy = wakeup;
            read.OnCompleted(resume);
            copy.RunHere();
        }

        public void UnsafeOnCompleted(Action resume)
        {
            // Another thread can resume the caller at once, and then overwrites this struct.
            var copy = wakeup;
            read.UnsafeOnCompleted(resume);
            copy.RunHere();
        }
    }

    private bool IsPending => continuation is not null;

    private sealed class Catcher : PipeScheduler
    {
        public override void Schedule(Action<object?> action, object? state)
        {
            if (IsCatching)
            {
                Caught = new(action, state);
            }
            else
            {
                ThreadPool.Schedule(action, state);
            }
        }
    }
}
