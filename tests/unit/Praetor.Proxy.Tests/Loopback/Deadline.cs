namespace Praetor.Proxy.Tests.Loopback;

/// <summary>Fails a test whose event does not happen. A test that passes never waits for this deadline.</summary>
internal static class Deadline
{
    // Long enough for a host whose cores are all busy with other work.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(60);

    /// <param name="expected">The event, for the message. For example, "a response".</param>
    public static async Task WithinDeadline(this Task task, string expected)
    {
        try
        {
            await task.WaitAsync(WaitMax);
        }
        catch (TimeoutException) when (!task.IsCompleted)
        {
            throw new TimeoutException($"The test waited {WaitMax.TotalSeconds} s for {expected}.");
        }
    }

    public static async Task<T> WithinDeadline<T>(this Task<T> task, string expected)
    {
        await ((Task)task).WithinDeadline(expected);
        return await task;
    }
}
