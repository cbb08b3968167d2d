using System.Threading.Channels;
using Praetor.Foundation.Loops;

namespace Praetor.Server.Leadership;

/// <summary>
/// Runs all tasks of <see cref="LeaderTasks.AddRounds"/> on one dedicated thread with one timer. With separate timers
/// on the thread pool, an idle leader would wake three threads per task every second.
/// </summary>
internal sealed class LeaderRounds(ILoopThreads threads, TimeProvider time)
{
    // The longest time between rounds without a wake-up.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly List<RoundTask> _tasks = [];

    // Tells the loop to check its tasks. It is signalled by a wake-up, by the timer, and when an asynchronous round
    // completes.
    private readonly Channel<bool> _signals = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropWrite }
    );

    private bool _isWoken;
    private long _started;

    /// <inheritdoc cref="LeaderTasks.Now"/>
    public TimeSpan Now => time.GetElapsedTime(_started);

    /// <inheritdoc cref="LeaderTasks.AddRounds"/>
    public void Add(Func<CancellationToken, ValueTask> round, Func<TimeSpan?>? nextDue, Action? reset) =>
        _tasks.Add(new RoundTask(round, nextDue, reset));

    /// <inheritdoc cref="LeaderTasks.StartClock"/>
    public void StartClock() => _started = time.GetTimestamp();

    /// <inheritdoc cref="LeaderTasks.Wake"/>
    public void Wake()
    {
        Volatile.Write(ref _isWoken, true);
        Signal();
    }

    /// <summary>Runs the rounds of one term, and ends after the last of them.</summary>
    public Task RunAsync(Func<bool> isCurrent, CancellationToken term) =>
        threads.RunAsync("leader", ended => RunOnThreadAsync(isCurrent, ended), term);

    private async Task RunOnThreadAsync(Func<bool> isCurrent, CancellationToken term)
    {
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(term);
        using var timer = threads.CreateTimer(Signal);
        // Copy the tasks, so that each term starts with fresh task state.
        List<RoundTask> tasks = [.. _tasks.Select(static task => task with { })];
        try
        {
            var allDue = TimeSpan.Zero;
            // A failed round ends the loop; its exception is thrown below.
            while (isCurrent() && !tasks.Exists(static task => task.HasFailed))
            {
                if (Interlocked.Exchange(ref _isWoken, false) || Now >= allDue)
                {
                    allDue = Now + Interval;
                    tasks.ForEach(static task => task.IsDue = true);
                }

                timer.FireIn(BeginDueRounds(tasks, allDue, ending.Token) - Now);
                await _signals.Reader.WaitToReadAsync(term);
                // Clear the signal before checking the tasks, so that a later change signals again.
                _signals.Reader.TryRead(out _);
            }
        }
        finally
        {
            ending.Cancel();
            await Task.WhenAll(tasks.Select(static task => task.Running));
            tasks.ForEach(static task => task.Reset?.Invoke());
        }
    }

    /// <returns>The time of the next round, which is no later than <c>next</c>.</returns>
    private TimeSpan BeginDueRounds(List<RoundTask> tasks, TimeSpan next, CancellationToken ended)
    {
        foreach (var task in tasks)
        {
            if (task.Running.IsCompleted && (task.IsDue || task.NextDue?.Invoke() <= Now))
            {
                task.IsDue = false;
                task.Running = RoundAsync(task, ended);
            }

            if (!task.HasRun)
            {
                // The first rounds run in order. As in Consul, a new leader writes the initial records before it
                // registers the members, because clients wait for that registration.
                break;
            }

            next = task.Running.IsCompleted && task.NextDue?.Invoke() is { } due && due < next ? due : next;
        }

        return next;
    }

    private async Task RoundAsync(RoundTask task, CancellationToken ended)
    {
        var isQuiet = false;
        try
        {
            var round = task.Round(ended);
            // A round that completes synchronously needs no signal, because the loop has not gone to sleep yet.
            isQuiet = round.IsCompletedSuccessfully;
            await round;
            task.HasRun = true;
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // The term is over.
        }
        finally
        {
            if (!isQuiet)
            {
                Signal();
            }
        }
    }

    private void Signal() => _signals.Writer.TryWrite(true);

    private sealed record RoundTask(Func<CancellationToken, ValueTask> Round, Func<TimeSpan?>? NextDue, Action? Reset)
    {
        /// <summary>The round that was started last; completed if none runs.</summary>
        public Task Running { get; set; } = Task.CompletedTask;

        /// <summary>Whether a round is needed. If a wake-up sets this during a round, another round follows.</summary>
        public bool IsDue { get; set; }

        public bool HasRun { get; set; }

        public bool HasFailed => Running is { IsCompleted: true, IsCompletedSuccessfully: false };
    }
}
