namespace Praetor.Foundation.Loops;

/// <summary>
/// Runs loops that have deadlines. In production each loop has a dedicated thread, so that a starved thread pool cannot
/// delay it. In a simulation all loops share one thread.
/// </summary>
public interface ILoopThreads
{
    /// <summary>
    /// Runs a loop until it ends. Its awaits come back to its own thread. The task completes, fails or is cancelled as
    /// the loop does; its continuations never run on the loop's thread.
    /// </summary>
    /// <param name="name">The thread's name, for people with a debugger.</param>
    /// <param name="work">The loop. If it has a dedicated thread, it may block in disk or socket calls.</param>
    /// <param name="stopping">Handed to the loop.</param>
    Task RunAsync(string name, Func<CancellationToken, Task> work, CancellationToken stopping);

    /// <summary>
    /// Creates the one timer of the calling loop, which <see cref="RunAsync"/> must have started. It is not set yet.
    /// </summary>
    ILoopTimer CreateTimer(Action callback);
}
