using System.Runtime.CompilerServices;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Server.Tests.Running;

/// <summary>No other server can be reached: for tests of a server that is the only one.</summary>
internal sealed class UnreachableServers : IRemoteServers, IRemoteSubscriptions, ISnapshotDialer
{
    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    ) => ValueTask.FromResult<RpcResult<TReply>>(new RpcError(RpcErrorCode.ServerUnreachable, "connection refused"));

    public async IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(
        ServerAddress server,
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await Task.CompletedTask;
        yield return new SubscriptionEnd(new CallStatus(CallCode.Unavailable, "connection refused"));
    }

    public ValueTask<SnapshotChannel> DialAsync(ServerAddress server, CancellationToken cancellationToken) =>
        throw new IOException("connection refused");
}
