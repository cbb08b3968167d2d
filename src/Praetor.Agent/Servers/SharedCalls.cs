using System.Buffers;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// Lets identical reads with the same token share one call to the servers. A read uses only the result of a call that
/// began after the read arrived, so sharing does not weaken consistency. Thread-safe.
/// </summary>
/// <remarks>
/// 1. If no identical call is in progress, the read makes the call itself.
/// 2. Otherwise the read waits for that call, and uses the result if the call began after the read arrived.
/// 3. If the call began earlier or was cancelled, the waiting reads return to step 1. The first read makes the next
/// call, and the others share it.
/// </remarks>
/// <param name="inner">Makes the calls.</param>
/// <param name="currentServer">Returns the current server. New reads do not join calls to a previous server.</param>
/// <param name="waits">How long blocking queries wait.</param>
/// <param name="jitter">Randomizes the timeouts of blocking queries.</param>
/// <param name="metrics">Counts the reads that made no call.</param>
/// <param name="time">For the waits.</param>
public sealed class SharedCalls(
    IServerLink inner,
    Func<ServerAddress?> currentServer,
    WaitSettings waits,
    Jitter jitter,
    SharingMetrics metrics,
    TimeProvider time
) : IServerLink
{
    // A typical request has 400 bytes. Requests above the limit are not shared, because their bytes would stay in
    // memory during the call.
    private const int RequestBytesMax = 2048;

    // The maximum time for which an earlier call delays a non-blocking read. It covers many round trips within a
    // datacenter.
    private static readonly TimeSpan DelayMax = TimeSpan.FromMilliseconds(20);

    // Guards the fields below, and the waiters of all calls.
    private readonly Lock _gate = new();
    private readonly Dictionary<CallKey, Call> _newest = [];
    private long _begun;

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        if (request is not QueryOptions options || !method.IsShared || BuildKey(method, options) is not { } key)
        {
            return inner.CallAsync(method, request, cancellationToken);
        }

        if (options.MinQueryIndex > 0)
        {
            return BlockAsync(method, options, key, cancellationToken);
        }

        return ReadAsync(method, request, key, cancellationToken);
    }

    private CallKey? BuildKey<TRequest, TReply>(RpcMethod<TRequest, TReply> method, QueryOptions request)
    {
        var bytes = new ArrayBufferWriter<byte>(512);
        method.EncodeRequest(bytes, As<TRequest>(request with { MaxQueryTime = default }));
        return bytes.WrittenCount > RequestBytesMax
            ? null
            : new CallKey(method, currentServer(), ByteString.Copy(bytes.WrittenSpan));
    }

    private async ValueTask<RpcResult<TReply>> ReadAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CallKey key,
        CancellationToken cancellationToken
    )
    {
        var arrived = Volatile.Read(ref _begun);
        for (var skipsUpTo = 0L; ; skipsUpTo = arrived)
        {
            var (call, signal) = Join(key, skipsUpTo, wait: default);
            if (signal is null)
            {
                return await RunAsync(call, method, request, cancellationToken);
            }

            await WaitAsync(call, signal, call.BeganAfter(arrived) ? TimeSpan.MaxValue : DelayMax, cancellationToken);
            if (call.BeganAfter(arrived) && call.End?.Result is RpcResult<TReply> result)
            {
                metrics.Shared();
                return result;
            }
        }
    }

    private async ValueTask<RpcResult<TReply>> BlockAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        QueryOptions request,
        CallKey key,
        CancellationToken cancellationToken
    )
    {
        var (arrived, since, wait) = (
            Volatile.Read(ref _begun),
            time.GetTimestamp(),
            waits.Limit(request.MaxQueryTime)
        );
        for (var rest = wait; rest > TimeSpan.Zero; )
        {
            var (call, signal) = Join(key, skipsUpTo: 0, rest);
            if (signal is null)
            {
                return await RunAsync(call, method, As<TRequest>(request), cancellationToken);
            }

            await WaitAsync(call, signal, WaitSettings.WithJitter(rest, jitter.NextShare()), cancellationToken);
            if (call.End is { IsTimeout: false, Result: RpcResult<TReply> result })
            {
                if (call.BeganAfter(arrived))
                {
                    metrics.Shared();
                    return result;
                }

                // The server ended the wait without a higher index, as after a restore. Another blocking call would
                // miss that.
                if (result.Error is null && result.Value is QueryMeta reply && reply.Index <= request.MinQueryIndex)
                {
                    break;
                }
            }

            rest = wait - time.GetElapsedTime(since);
            request = request with { MaxQueryTime = GoDuration.From(rest) };
        }

        var last = request with { MinQueryIndex = 0, MaxQueryTime = default };
        return await CallAsync(method, As<TRequest>(last), cancellationToken);
    }

    /// <summary>
    /// Returns the call in progress and a signal for its completion. A null signal means that the call is new, and that
    /// the caller must run it.
    /// </summary>
    private (Call Call, TaskCompletionSource? Signal) Join(CallKey key, long skipsUpTo, TimeSpan wait)
    {
        lock (_gate)
        {
            if (!_newest.TryGetValue(key, out var call) || !call.BeganAfter(skipsUpTo))
            {
                return (_newest[key] = new Call(key, ++_begun, wait), null);
            }

            var signal = Waiting.NewSignal();
            call.Waiters.Add(signal);
            return (call, signal);
        }
    }

    private async ValueTask<RpcResult<TReply>> RunAsync<TRequest, TReply>(
        Call call,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        try
        {
            var began = time.GetTimestamp();
            var result = await inner.CallAsync(method, request, cancellationToken);
            // Allow a margin, because the server's timer may fire early by this agent's clock.
            call.End = new CallEnd(result, IsTimeout: time.GetElapsedTime(began) >= call.Wait - DelayMax);
            return result;
        }
        finally
        {
            lock (_gate)
            {
                if (_newest.GetValueOrDefault(call.Key) == call)
                {
                    _newest.Remove(call.Key);
                }

                foreach (var signal in call.Waiters)
                {
                    signal.TrySetResult();
                }
            }
        }
    }

    private async ValueTask WaitAsync(
        Call call,
        TaskCompletionSource signal,
        TimeSpan max,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await Waiting.ForAsync(signal, max, time, cancellationToken);
        }
        finally
        {
            lock (_gate)
            {
                call.Waiters.Remove(signal);
            }
        }
    }

    // The cast is safe, because a `with` expression preserves the record's runtime type.
    private static TRequest As<TRequest>(QueryOptions request) => (TRequest)(object)request;

    private readonly record struct CallKey(RpcMethod Method, ServerAddress? Server, ByteString Request);

    private sealed record CallEnd(object Result, bool IsTimeout);

    private sealed class Call(CallKey key, long number, TimeSpan wait)
    {
        public CallKey Key => key;

        public TimeSpan Wait => wait;

        public HashSet<TaskCompletionSource> Waiters { get; } = [];

        /// <summary>Null while the call is in progress, and if it was cancelled.</summary>
        public CallEnd? End { get; set; }

        /// <param name="begun">An earlier value of <c>_begun</c>.</param>
        public bool BeganAfter(long begun) => number > begun;
    }
}
