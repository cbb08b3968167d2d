using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Links;

namespace Praetor.Server.Requests;

/// <summary>
/// For calls that any server answers from its own state, outside of <see cref="RequestPath"/>: one that has just
/// started has none, or an old one.
/// </summary>
internal sealed class StateWait(RaftNode raft, ServerSettings settings, TimeProvider time, Jitter jitter)
{
    /// <summary>
    /// Waits until this server has a state to answer from. False if that takes longer than requests are held.
    /// </summary>
    public async ValueTask<bool> HasStateAsync(CancellationToken cancellationToken)
    {
        var hold = new RequestHold(request: null, time, jitter, settings.RpcHoldTimeout);
        while (!(raft.ServesNewest || (!raft.View.IsLeader && raft.KnowsLeader && raft.HasCaughtUp)))
        {
            if (!hold.TryHold(out var pause))
            {
                return false;
            }

            await Task.Delay(pause, time, cancellationToken);
        }

        return true;
    }
}
