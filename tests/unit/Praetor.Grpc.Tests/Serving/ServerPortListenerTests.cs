using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Serving;
using Xunit;

namespace Praetor.Grpc.Tests.Serving;

public sealed class ServerPortListenerTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    /// <summary>
    /// An abort cancels on the thread pool. It once found its source disposed, and the exception ended the process.
    /// </summary>
    [Fact]
    public async Task Connection_disposed_right_after_an_abort_still_reports_that_it_closed()
    {
        await using var connections = new ServerPortListener(FairQueue.CreateForProcess(TimeProvider.System));
        for (var i = 0; i < 200; i++)
        {
            var served = connections.ServeAsync(Stream.Null, IPAddress.Loopback, CancellationToken.None);
            var connection = await connections.AcceptAsync(TestContext.Current.CancellationToken);
            Assert.NotNull(connection);
            var closed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
            await using var registration = connection.ConnectionClosed.Register(closed.SetResult);

            connection.Abort();
            await connection.DisposeAsync();

            await closed.Task.WaitAsync(Limit, TestContext.Current.CancellationToken);
            await served;
        }
    }
}
