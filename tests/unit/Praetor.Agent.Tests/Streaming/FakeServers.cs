using System.Runtime.CompilerServices;
using System.Threading.Channels;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;

namespace Praetor.Agent.Tests.Streaming;

/// <summary>Servers whose subscriptions a test writes, and which respond to every call with the index 99.</summary>
internal sealed class FakeServers : IServerLink, IRemoteSubscriptions
{
    private readonly Channel<FakeSubscription> _begun = Channel.CreateUnbounded<FakeSubscription>();

    /// <summary>How many calls got a response.</summary>
    public int Calls { get; private set; }

    public QueryOptions? LastQuery { get; private set; }

    /// <summary>The next subscription that the agent begins.</summary>
    public async Task<FakeSubscription> SubscribedAsync()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        return await _begun.Reader.ReadAsync(limit.Token);
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        Calls++;
        LastQuery = request as QueryOptions;
        RpcResult<IndexedCheckServiceNodes> reply = new IndexedCheckServiceNodes { Index = 99, KnownLeader = true };
        return ValueTask.FromResult((RpcResult<TReply>)(object)reply);
    }

    public async IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(
        ServerAddress server,
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var subscription = new FakeSubscription(server, request);
        await _begun.Writer.WriteAsync(subscription, cancellationToken);
        while (true)
        {
            yield return await subscription.Events.Reader.ReadAsync(cancellationToken);
        }
    }
}

/// <summary>A subscription that a view began.</summary>
internal sealed record FakeSubscription(ServerAddress Server, SubscribeRequest Request)
{
    public Channel<SubscriptionEvent> Events { get; } = Channel.CreateUnbounded<SubscriptionEvent>();

    public void Send(params SubscriptionEvent[] events)
    {
        foreach (var it in events)
        {
            Events.Writer.TryWrite(it);
        }
    }
}
