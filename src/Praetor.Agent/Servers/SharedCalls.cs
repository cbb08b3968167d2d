using System.Buffers;
using Praetor.Agent.Loops;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Links;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Servers;

/// <summary>
/// Lets equal reads of one token share a call to the servers. A read takes only the result of a call that began after
/// the read arrived, so that result is one which a call of its own could have had. From any thread.
/// </summary>
/// <remarks>
/// <list type="number">
/// <item>A read that finds no equal call under way makes the call itself.</item>
/// <item>Otherwise it waits for the end of that call, and takes the result if the call began after it arrived.</item>
/// <item>
/// If the call began earlier or was cancelled, all that waited continue with 1: the first makes the next call, and the
/// others share it.
/// </item>
/// </list>
/// </remarks>
/// <param name="inner">Makes the calls.</param>
/// <param name="currentServer">
/// The server that would be called. No read waits for a call to a server that the agent has left.
/// </param>
/// <param name="waits">How long blocking queries wait.</param>
/// <param name="jitter">Spreads the ends of their waits.</param>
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
    // A usual request has 400 bytes. A larger one than this is not shared, because its bytes would be kept during the
    // call.
    private const int RequestBytesMax = 2048;

    // The longest that an earlier call delays a read which does not block: many round trips within a datacenter.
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
        if (request is not QueryOptions options || !method.IsShared || KeyOf(method, options) is not { } key)
        {
            return inner.CallAsync(method, request, cancellationToken);
        }

        if (options.MinQueryIndex > 0)
        {
            return BlockAsync(method, options, key, cancellationToken);
        }

        return ReadAsync(method, request, key, cancellationToken);
    }

    private CallKey? KeyOf<TRequest, TReply>(RpcMethod<TRequest, TReply> method, QueryOptions request)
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
    /// The call under way with a signal for its end, or a new call without one, which the caller must run.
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
            // A little less than the wait, because a timer of the server may be early by this clock.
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

    // The copy of a record has its type.
    private static TRequest As<TRequest>(QueryOptions request) => (TRequest)(object)request;

    private readonly record struct CallKey(RpcMethod Method, ServerAddress? Server, ByteString Request);

    private sealed record CallEnd(object Result, bool IsTimeout);

    private sealed class Call(CallKey key, long number, TimeSpan wait)
    {
        public CallKey Key => key;

        public TimeSpan Wait => wait;

        public HashSet<TaskCompletionSource> Waiters { get; } = [];

        /// <summary>Null while it is under way, and if its caller has cancelled it.</summary>
        public CallEnd? End { get; set; }

        /// <param name="begun">How many calls had begun at some moment.</param>
        public bool BeganAfter(long begun) => number > begun;
    }
}
