using Praetor.Consensus.Core;
using Praetor.Consensus.Transport.Messages;
using Praetor.Foundation.Loops;

namespace Praetor.Consensus.Transport;

/// <summary>
/// The reply that an <see cref="IncomingConnection"/> owes for one request. The core's loop gives it.
/// </summary>
internal sealed class PendingReply(RaftRpc rpc) : IReplyAddress
{
    private readonly TaskCompletionSource<RaftMessage> _completion = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    public RaftRpc Rpc { get; } = rpc;

    public bool IsCompleted => _completion.Task.IsCompleted;

    /// <summary>For one caller only: its cancellation cancels the reply.</summary>
    public ValueTask<RaftMessage> WaitAsync(CancellationToken stopping) =>
        CancellableWait.WaitAsync(_completion, stopping);

    public void Reply(RaftMessage reply) => _completion.TrySetResult(reply);
}
