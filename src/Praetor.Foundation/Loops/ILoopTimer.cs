namespace Praetor.Foundation.Loops;

/// <summary>
/// The timer of a loop that has a thread of its own. That thread runs the callback between the loop's continuations, so
/// the timer needs neither the thread pool nor another thread's wake-up. Only the loop may use it.
/// </summary>
public interface ILoopTimer : IDisposable
{
    /// <summary>
    /// Runs the callback once, and not before this time has passed, which may be negative. Replaces an earlier setting.
    /// </summary>
    void FireIn(TimeSpan delay);
}
