using Praetor.Foundation.Limits;
using Praetor.Model.Rpc;

namespace Praetor.Http.Exchanges;

// An answer keeps the server's reply until the client has read it. A copy from another server counts for a budget at once. Any other reply
// may share its records with the state and with other answers, so it counts only when its client is slow: the state replaces them meanwhile.
internal sealed partial class ApiExchange
{
    /// <summary>From the first wait for a client until it counts as slow. Replacing a full state takes longer.</summary>
    private static readonly TimeSpan SlowAfter = TimeSpan.FromSeconds(1);

    private RpcMethod? _method;
    private object? _uncounted;
    private object? _slowKey;
    private long? _firstWait;
    private BudgetClaim? _heldReply;

    /// <summary>What the replies of all answers may hold together; null for no limit.</summary>
    public SlowReplies? Replies { get; init; }

    /// <summary>For the waits for the client.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Notes the reply that the answer is made of, for a method whose replies can be long. Throws if the budget has no room for it.</summary>
    public void Keep<TReply>(RpcMethod method, RpcResult<TReply> result)
        where TReply : class
    {
        if (!result.TryGet(out var reply, out _))
        {
            return;
        }

        var copied = ReplyCopies.BytesOf(reply);
        if (copied <= AnswerFreeBytes || Replies is null)
        {
            (_method, _uncounted) = (method, reply);
            return;
        }

        _heldReply ??= new BudgetClaim(Replies.Budget, ClientAddress, AnswerFreeBytes);
        if (!_heldReply.TryResize(copied))
        {
            throw RefusalOfAnswer(method.IsRead, isTooLong: copied > _heldReply.UsualMax);
        }
    }

    /// <summary>Waits until the write is done or the client is slow. False if it is, and the budget has no room for its reply.</summary>
    private async ValueTask<bool> MayKeepReplyAsync(Task written)
    {
        if (_uncounted is not { } reply || _method is not { } method || Replies is null)
        {
            return true;
        }

        var left = SlowAfter - Time.GetElapsedTime(_firstWait ??= Time.GetTimestamp());
        if (left > TimeSpan.Zero)
        {
            await written.WaitAsync(left, Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (written.IsCompleted)
            {
                return true;
            }
        }

        var bytes = method.MemoryOf(reply);
        var key = Method == "GET" && reply is QueryMeta meta ? $"{meta.Index} {bytes} {RawTarget}" : new object();
        (_uncounted, _slowKey) = (null, Replies.TryEnter(key, ClientAddress, bytes) ? key : null);
        return _slowKey is not null || bytes <= AnswerFreeBytes;
    }

    private void ReleaseReply()
    {
        if (_slowKey is not null)
        {
            Replies?.Leave(_slowKey);
        }

        _heldReply?.Dispose();
        (_heldReply, _uncounted, _slowKey, _firstWait) = (null, null, null, null);
    }
}
