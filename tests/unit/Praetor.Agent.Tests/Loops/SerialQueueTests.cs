using Praetor.Agent.Loops;
using Xunit;

namespace Praetor.Agent.Tests.Loops;

/// <summary>
/// Bug: a reload by SIGHUP just before SIGTERM waited for a queue that had stopped, and the agent never ended.
/// </summary>
public sealed class SerialQueueTests
{
    // Only so that a test fails and does not hang.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(10);

    private readonly SerialQueue _queue = new();

    [Fact]
    public async Task Job_that_waits_when_the_queue_stops_is_run()
    {
        var job = EnqueueAsync();
        await StopAsync();
        Assert.Equal(1, await job);
    }

    [Fact]
    public async Task Job_that_comes_after_the_queue_has_stopped_is_cancelled()
    {
        await StopAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(EnqueueAsync);
    }

    private Task<int> EnqueueAsync() =>
        _queue.EnqueueAsync(static () => ValueTask.FromResult(1), CancellationToken.None).AsTask().WaitAsync(WaitMax);

    private Task<OperationCanceledException> StopAsync() =>
        Assert.ThrowsAnyAsync<OperationCanceledException>(() => _queue.RunAsync(new CancellationToken(canceled: true)));
}
