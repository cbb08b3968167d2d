using Praetor.Foundation.Loops;

namespace Praetor.Server.Leadership;

/// <summary>
/// The work that a server does only while it leads. Features add their tasks while the server is built
/// (docs/contribute/add-a-leader-task.md). <see cref="LeaderLoop"/> starts all of them in each term of this server,
/// when its state has everything that earlier leaders committed.
/// </summary>
internal sealed class LeaderTasks(ILoopThreads threads, TimeProvider time)
{
    private readonly List<LeaderTask> _tasks = [];
    private readonly LeaderRounds _rounds = new(threads, time);
    private Task _lastRounds = Task.CompletedTask;

    /// <summary>
    /// The time since this server began to run its loops: the clock of rounds and of their due times.
    /// </summary>
    public TimeSpan Now => _rounds.Now;

    /// <summary>
    /// The log index at which this server last established its leadership. Entries of earlier leaders have lower
    /// indexes. <see cref="LeaderLoop"/> sets it before it starts the tasks.
    /// </summary>
    public ulong EstablishedAt { get; set; }

    /// <summary>
    /// Adds a task that runs once in each term, on the thread pool and concurrently with the other tasks. It may wait
    /// for anything, and may return early.
    /// </summary>
    /// <param name="name">Names the task in the log if it throws, which ends the process.</param>
    /// <param name="run">
    /// Its token is cancelled when the term ends. The next term's run starts only after this run has finished.
    /// </param>
    public void Add(string name, Func<CancellationToken, Task> run) => _tasks.Add(new LeaderTask(name, run));

    /// <summary>
    /// Adds a task that reconciles the state every second and after <see cref="Wake"/>. All such tasks share one thread
    /// and one timer, so a round must not block or open a connection. Other tasks continue while a round awaits a
    /// proposal. Only the first rounds of a term run sequentially, in the order in which the tasks were added.
    /// </summary>
    /// <param name="round">Does what is due. Its token is cancelled when the term ends.</param>
    /// <param name="nextDue">
    /// Returns the time of an extra round on the clock of <see cref="Now"/>, or null if no extra round is needed.
    /// </param>
    /// <param name="reset">Clears the task's state. Called after the term's last round.</param>
    public void AddRounds(
        Func<CancellationToken, ValueTask> round,
        Func<TimeSpan?>? nextDue = null,
        Action? reset = null
    ) => _rounds.Add(round, nextDue, reset);

    /// <summary>
    /// Begins a round of each task that has rounds, for example because members have changed. From any thread; does not
    /// wait.
    /// </summary>
    public void Wake() => _rounds.Wake();

    /// <summary>Sets <see cref="Now"/> to zero. Called once, before the first term.</summary>
    public void StartClock() => _rounds.StartClock();

    /// <summary>Starts all tasks for one term, and does not wait. The earlier term's token must be cancelled.</summary>
    /// <param name="background">Owns the tasks.</param>
    /// <param name="isCurrent">
    /// Returns false once the term is over, possibly before the token is cancelled. No round begins after that.
    /// </param>
    /// <param name="term">Cancelled when the term ends or the server stops.</param>
    public void Start(Background background, Func<bool> isCurrent, CancellationToken term)
    {
        _lastRounds = RunAfterAsync(
            _lastRounds,
            background,
            new("leader", ended => _rounds.RunAsync(isCurrent, ended)),
            term
        );
        foreach (var task in _tasks)
        {
            task.LastRun = RunAfterAsync(task.LastRun, background, task, term);
        }
    }

    /// <summary>
    /// Each task waits only for its own previous run, so a task that stops slowly does not delay other tasks in the
    /// next term.
    /// </summary>
    private static Task RunAfterAsync(Task earlier, Background background, LeaderTask task, CancellationToken term)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        background.Run(task.Name, RunAsync, term);
        return ended.Task;

        async Task RunAsync(CancellationToken cancellationToken)
        {
            try
            {
                await earlier;
                cancellationToken.ThrowIfCancellationRequested();
                await task.Run(cancellationToken);
            }
            finally
            {
                ended.SetResult();
            }
        }
    }

    private sealed record LeaderTask(string Name, Func<CancellationToken, Task> Run)
    {
        public Task LastRun { get; set; } = Task.CompletedTask;
    }
}
