using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Sessions;
using Praetor.Server.Catalog;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Sessions;

/// <summary>
/// Holds a new session until the leader has registered the <c>serfHealth</c> check of its node. An agent serves
/// requests as soon as it knows a leader, which is a few writes earlier. A lock in that window would fail with "Missing
/// check 'serfHealth' registration".
/// </summary>
internal sealed class SerfHealthWait(GossipPool lan, StateStore store, TimeProvider time)
{
    // Covers several rounds of MemberReconciler. The session is then proposed, and fails with Consul's error text.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Waits only if the session needs the check, the catalog lacks it, and gossip knows the node as alive.
    /// </summary>
    public async ValueTask WaitAsync(Session session, CancellationToken cancellationToken)
    {
        if (
            store.View().FindCheck(session.Node, MemberRegistration.SerfHealth, peer: "") is not null
            || !(session.NodeChecks ?? []).Concat(session.Checks ?? []).Contains(MemberRegistration.SerfHealth)
            || lan.View.Find(session.Node) is not { Status: MemberStatus.Alive }
        )
        {
            return;
        }

        using var late = new CancellationTokenSource(WaitMax, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        while (true)
        {
            using var watch = new WatchSet();
            if (IsRegistered(session.Node, watch) || !await watch.WaitAsync(ended.Token))
            {
                cancellationToken.ThrowIfCancellationRequested();
                return;
            }
        }
    }

    private bool IsRegistered(string node, WatchSet watch) =>
        store
            .View()
            .NodeChecks(watch, node, peer: "")
            .Value.Any(static check => check.CheckID == MemberRegistration.SerfHealth);
}
