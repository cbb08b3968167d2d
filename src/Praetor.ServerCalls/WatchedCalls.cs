using System.Runtime.CompilerServices;
using Praetor.Foundation.Loops;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;

namespace Praetor.ServerCalls;

/// <summary>
/// Calls a server, and stops waiting for the reply when the server is lost or replaced. A hanging process keeps its
/// connections open, so its callers would otherwise wait long after a new leader was elected.
/// </summary>
public static class WatchedCalls
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Works like <see cref="IRemoteServers.CallAsync"/>, and reports a lost server like a broken connection.
    /// </summary>
    /// <param name="remote">Calls the server.</param>
    /// <param name="server">The server.</param>
    /// <param name="method">The method.</param>
    /// <param name="request">The request.</param>
    /// <param name="faultOfServer">
    /// Returns an error text if the server is lost or replaced, and otherwise null. It is called every second, from any
    /// thread.
    /// </param>
    /// <param name="time">The clock.</param>
    /// <param name="cancellationToken">Cancels the wait.</param>
    public static async ValueTask<RpcResult<TReply>> CallWhileCurrentAsync<TRequest, TReply>(
        this IRemoteServers remote,
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        Func<string?> faultOfServer,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        await using var watch = new Watch(faultOfServer, time, cancellationToken);
        try
        {
            return await remote.CallAsync(server, method, request, watch.Token);
        }
        catch (OperationCanceledException) when (watch.Reason is { } why && !cancellationToken.IsCancellationRequested)
        {
            if (!method.IsRead)
            {
                remote.GiveUpWrites(server);
            }

            return new RpcError(RpcErrorCode.Interrupted, why);
        }
    }

    /// <summary>
    /// Works like <see cref="IRemoteSubscriptions.SubscribeAsync"/>, and closes the subscription when the server is
    /// lost.
    /// </summary>
    public static async IAsyncEnumerable<SubscriptionEvent> SubscribeWhileCurrentAsync(
        this IRemoteSubscriptions remote,
        ServerAddress server,
        SubscribeRequest request,
        Func<string?> faultOfServer,
        TimeProvider time,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var watch = new Watch(faultOfServer, time, cancellationToken);
        await using var events = remote.SubscribeAsync(server, request, watch.Token).GetAsyncEnumerator(watch.Token);
        for (var isLost = false; !isLost; )
        {
            SubscriptionEvent next;
            try
            {
                if (!await events.MoveNextAsync())
                {
                    yield break;
                }

                next = events.Current;
            }
            catch (OperationCanceledException)
                when (watch.Reason is { } why && !cancellationToken.IsCancellationRequested)
            {
                (next, isLost) = (new SubscriptionEnd(new CallStatus(CallCode.Unavailable, why)), true);
            }

            yield return next;
        }
    }

    /// <summary>
    /// The error text for a server that has failed, has left, or is unreachable. A write may have been applied.
    /// </summary>
    public static string Lost(ServerAddress server) =>
        $"lost contact with server {server.Name} at {server.Address} before it responded";

    private sealed class Watch : IAsyncDisposable
    {
        private readonly Func<string?> _faultOfServer;
        private readonly ResettableTimeout _ended;
        private readonly ITimer _timer;
        private volatile string? _reason;

        public Watch(Func<string?> faultOfServer, TimeProvider time, CancellationToken cancellationToken)
        {
            _faultOfServer = faultOfServer;
            _ended = new ResettableTimeout(Timeout.InfiniteTimeSpan, time, cancellationToken);
            _timer = time.CreateTimer(static watch => ((Watch)watch!).CheckServer(), this, Interval, Interval); // Not null: this.
        }

        /// <summary>Cancelled by the caller, or when the server is lost.</summary>
        public CancellationToken Token => _ended.Token;

        /// <summary>Why the server is lost; null while it is not.</summary>
        public string? Reason => _reason;

        public async ValueTask DisposeAsync()
        {
            await _timer.DisposeAsync();
            _ended.Dispose();
        }

        private void CheckServer()
        {
            if (_faultOfServer() is { } reason)
            {
                _reason = reason;
                _ended.Restart(TimeSpan.Zero);
            }
        }
    }
}
