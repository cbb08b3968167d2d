using Praetor.Foundation.Text;
using Praetor.Model.Sessions;
using Praetor.State;

namespace Praetor.Server.Sessions;

/// <summary>
/// Finds the sessions that only their TTL may end. Their holders rely on the whole TTL, so the leader does not remove
/// their node from the catalog merely because the node has failed.
/// </summary>
internal static class TtlSessions
{
    /// <summary>Whether the node has a session with a TTL and without a health check.</summary>
    public static bool HasTtlOnlySession(this StateView state, string node) =>
        state.NodeSessions(watch: null, node).Value.Any(DependsOnlyOnTtl);

    private static bool DependsOnlyOnTtl(Session session) =>
        session is { NodeChecks: null or [], ServiceChecks: null or [], Checks: null or [] }
        && GoDuration.TryParse(session.Ttl, out var ttl, out _)
        && ttl > GoDuration.Zero;
}
