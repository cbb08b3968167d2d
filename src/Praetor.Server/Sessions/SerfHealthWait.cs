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
/// check 'serfHealth' registration". The check of an earlier node with the agent's name does not count, because the
/// leader marks that check as critical before it replaces the node.
/// </summary>
internal sealed class SerfHealthWait(GossipPool lan, StateStore store, TimeProvider time)
{
    // Covers several rounds of MemberReconciler. The session is then proposed, and fails with Consul's error text.
    private static readonly TimeSpan WaitMax = TimeSpan.FromSeconds(5);

    /// <summary>
    /// Waits only if the session needs the check, gossip knows the agent as alive, and the catalog lacks its check.
    /// </summary>
    public async ValueTask WaitAsync(Session session, CancellationToken cancellationToken)
    {
        if (
            !(session.NodeChecks ?? []).Concat(session.Checks ?? []).Contains(MemberRegistration.SerfHealth)
            || lan.View.Find(session.Node) is not { Status: MemberStatus.Alive } member
            || IsRegistered(store.View(), member)
        )
        {
            return;
        }

        using var late = new CancellationTokenSource(WaitMax, time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(late.Token, cancellationToken);
        while (true)
        {
            using var watch = new WatchSet();
            var view = store.View();

            // This read only sets up the watch. The replacement of a node also changes its checks.
            view.NodeChecks(watch, member.Name, peer: "");
            if (IsRegistered(view, member) || !await watch.WaitAsync(ended.Token))
            {
                cancellationToken.ThrowIfCancellationRequested();
                return;
            }
        }
    }

    private static bool IsRegistered(StateView view, SerfMember member) =>
        view.FindCheck(member.Name, MemberRegistration.SerfHealth, peer: "") is not null
        && MemberRegistration.FindPredecessor(view, member) is null;
}
