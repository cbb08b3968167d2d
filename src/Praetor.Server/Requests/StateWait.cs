using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.ServerCalls;

namespace Praetor.Server.Requests;

/// <summary>
/// Holds calls that bypass <see cref="RequestPath"/> and read the local state, because the state is empty or outdated
/// after a start.
/// </summary>
internal sealed class StateWait(RaftNode raft, ServerSettings settings, TimeProvider time, Jitter jitter)
{
    /// <summary>
    /// Waits until this server's state is recent enough to read. Returns false after the RPC hold timeout.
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
