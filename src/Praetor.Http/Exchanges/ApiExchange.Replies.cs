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
    private long? _firstWait;
    private BudgetClaim? _heldReply;

    /// <summary>What the replies of all answers may hold together; null for no limit.</summary>
    public ByteBudget? ReplyBudget { get; init; }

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
        (_method, _uncounted) = (method, copied == 0 ? reply : null);
        if (copied > 0 && ClaimOfReply() is { } claim && !claim.TryResize(copied))
        {
            throw RefusalOfAnswer(method.IsRead, isTooLong: copied > claim.UsualMax);
        }
    }

    private BudgetClaim? ClaimOfReply() =>
        ReplyBudget is null ? null : _heldReply ??= new BudgetClaim(ReplyBudget, ClientAddress, AnswerFreeBytes);

    /// <summary>Waits until the write is done or the client is slow. False if it is, and the budget has no room for its reply.</summary>
    private async ValueTask<bool> MayKeepReplyAsync(Task written)
    {
        if (_uncounted is not { } reply || _method is not { } method || ClaimOfReply() is not { } claim)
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

        // One client at a time can so read a list of any length, such as an export of all keys.
        _uncounted = null;
        return claim.TryResize(Math.Min(method.MemoryOf(reply), claim.UsualMax));
    }

    private void ReleaseReply()
    {
        _heldReply?.Dispose();
        (_heldReply, _uncounted, _firstWait) = (null, null, null);
    }
}
