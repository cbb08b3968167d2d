using Praetor.Foundation.Loops;

namespace Praetor.TestKit.Simulation;

/// <summary>
/// A process in a <see cref="SimWorld"/>, which can be stalled as by SIGSTOP. It owns the continuations and timers of
/// all code that was started by <see cref="CallAsync"/>.
/// </summary>
public sealed class SimProcess(SimWorld world) : SynchronizationContext
{
    /// <summary>Within so many ticks all threads of a process run again: a millisecond.</summary>
    private const int ResumeTicks = (int)TimeSpan.TicksPerMillisecond;

    // What came due during the stall; null while the process runs.
    private List<Item>? _held;

    /// <summary>
    /// Runs code in this process. The caller's wait can be cancelled during a stall; the code still runs afterwards.
    /// </summary>
    public async Task<T> CallAsync<T>(Func<Task<T>> work, CancellationToken cancellationToken)
    {
        var done = new TaskCompletionSource<Task<T>>();
        Post(
            _ =>
            {
                var task = work();
                task.GetAwaiter().OnCompleted(() => done.TrySetResult(task));
            },
            state: null
        );
        return await await CancellableWait.WaitAsync(done, cancellationToken);
    }

    /// <summary>
    /// Runs nothing for a while, though the clock goes on and sockets fill. No effect during a stall.
    /// </summary>
    public void Stall(TimeSpan time)
    {
        if (_held is not null)
        {
            return;
        }

        var held = _held = [];
        world.Enqueue(new Item(Owner: null, ResumeUnlessResumed), time.Ticks);

        void ResumeUnlessResumed()
        {
            if (_held == held)
            {
                Resume();
            }
        }
    }

    /// <summary>Ends a stall. All that came due runs almost at once, in an order that the seed chooses.</summary>
    public void Resume()
    {
        if (_held is not { } held)
        {
            return;
        }

        _held = null;
        foreach (var item in held)
        {
            world.Enqueue(item, world.Random.Next(ResumeTicks));
        }
    }

    /// <inheritdoc/>
    public override void Post(SendOrPostCallback d, object? state) => world.Enqueue(new Item(this, () => d(state)), 0);

    /// <inheritdoc/>
    public override SynchronizationContext CreateCopy() => this;

    internal void Run(Item item)
    {
        if (_held is not null)
        {
            _held.Add(item);
            return;
        }

        SetSynchronizationContext(this);
        item.Action();
    }

    /// <summary>A continuation or a timer. One without an owner runs in the process of the test itself.</summary>
    internal readonly record struct Item(SimProcess? Owner, Action Action);
}
