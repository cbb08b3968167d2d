using Praetor.Model.Membership;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls.Probing;

/// <summary>Connects the <see cref="WatchedCalls"/> with the <see cref="ServerProbes"/>.</summary>
public static class ProbedCalls
{
    /// <summary>
    /// Call this before a call. Returns the check for each second in which the call waits. The check returns an error
    /// text if the call should move to another server, and otherwise null.
    /// </summary>
    public static Func<string?> CreateWatch<TRequest>(
        this ServerProbes probes,
        ServerAddress server,
        RpcMethod method,
        TRequest request
    )
    {
        // A lagging server responds to a stale read at once, so only a probe can reveal its fault.
        if (request is QueryOptions { AllowStale: true })
        {
            probes.NoteUse(server);
        }

        var isBlocking = request is QueryOptions { MinQueryIndex: > 0 };
        return () =>
        {
            if (!isBlocking)
            {
                probes.Suspect(server);
            }

            // A write stays, because it may still succeed and must not be sent twice.
            return method.IsRead ? probes.CheckWaiting(server) : null;
        };
    }

    /// <summary>
    /// Call this every second for a read or a subscription. Returns an error text if it should move to another server.
    /// </summary>
    public static string? CheckWaiting(this ServerProbes probes, ServerAddress server)
    {
        probes.NoteUse(server);
        return probes.ShouldLeave(server) ? $"server {server.Name} at {server.Address} fails its probes" : null;
    }
}
