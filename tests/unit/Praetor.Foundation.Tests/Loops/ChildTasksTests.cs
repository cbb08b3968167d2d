using Praetor.Foundation.Loops;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Foundation.Tests.Loops;

public sealed class ChildTasksTests
{
    /// <summary>Bug: the failed task was dropped without a log line.</summary>
    [Fact]
    public async Task An_unexpected_exception_is_logged_and_ends_only_its_task()
    {
        using var log = new LogRecorder();
        using var stop = new CancellationTokenSource();
        var bug = new InvalidOperationException("bug");
        var children = new ChildTasks(log.CreateLogger("children"));
        children.Begin(_ => Task.FromException(bug));
        children.Begin(static stopping => Task.Delay(Timeout.Infinite, stopping));

        var running = children.RunAsync(stop.Token);
        stop.Cancel();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
        Assert.Same(bug, Assert.Single(log.Lines).Exception);
    }
}
