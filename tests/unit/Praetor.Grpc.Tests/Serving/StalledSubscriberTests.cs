using System.Runtime.CompilerServices;
using Grpc.Core;
using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Xunit;
using static Praetor.Grpc.Protos.StateChangeSubscription;

namespace Praetor.Grpc.Tests.Serving;

/// <summary>
/// Bug: a subscriber that read nothing kept an event outside of the budget. Here the messages are short and the events
/// large.
/// </summary>
public sealed class StalledSubscriberTests : ISubscriptions
{
    // Together far more than the client's window.
    private const int Events = 1000;

    private readonly TaskCompletionSource _freed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int _outputLength;

    [Theory]
    [InlineData("snapshot")]
    [InlineData("changes")]
    public async Task Event_counts_against_the_budget_until_the_subscriber_reads_it(string key)
    {
        _outputLength = 100_000;
        await using var server = new EchoServer(this);
        using var call = Subscribe(server, key);

        await server.UntilAsync(() => server.Queue.Memory.Buffers.Held > 2 * _outputLength);

        Assert.Equal(Events, await call.ResponseStream.ReadAllAsync(server.Limit).CountAsync(server.Limit));
        Assert.Equal(0, server.Queue.Memory.Buffers.Held);
    }

    [Theory]
    [InlineData("snapshot")]
    [InlineData("changes")]
    public async Task Event_that_exceeds_the_budget_is_freed_before_the_subscriber_reads(string key)
    {
        _outputLength = 1 << 20;
        await using var server = new EchoServer(this);
        using var call = Subscribe(server, key);

        await _freed.Task.WaitAsync(server.Limit);

        var end = await Assert.ThrowsAsync<RpcException>(async () =>
            await call.ResponseStream.ReadAllAsync(server.Limit).CountAsync(server.Limit)
        );
        Assert.Equal(StatusCode.ResourceExhausted, end.StatusCode);
    }

    async IAsyncEnumerable<SubscriptionEvent> ISubscriptions.SubscribeAsync(
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var instance = new CheckServiceNode
        {
            Service = new() { Service = new string('s', 1000) },
            Checks = [new() { Output = new string('x', _outputLength) }],
        };
        try
        {
            for (var i = 0; i < Events; i++)
            {
                if (request.Key == "changes")
                {
                    await Task.Yield();
                }

                yield return new InstancesChanged(1, [new InstanceChange(instance, IsGone: true)]);
            }
        }
        finally
        {
            _freed.SetResult();
        }
    }

    private static AsyncServerStreamingCall<Praetor.Grpc.Protos.Event> Subscribe(EchoServer server, string key) =>
        new StateChangeSubscriptionClient(server.Channel).Subscribe(
            new() { Key = key },
            cancellationToken: server.Limit
        );
}
