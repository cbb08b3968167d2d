using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>Reads the events of a gossip pool and dispatches them to their handlers.</summary>
/// <param name="pool">The pool.</param>
/// <param name="memberChanged">Called when a member joined, left, failed or changed; must not wait.</param>
/// <param name="serverJoined">Called when a server joined, for the first time or again; must not wait.</param>
/// <param name="received">Called for each user event; must not wait.</param>
public sealed class PoolEventLoop(
    GossipPool pool,
    Action<SerfEvent.Member> memberChanged,
    Action serverJoined,
    Action<SerfEvent.User> received
)
{
    /// <summary>Dispatches events until the pool ends.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        while (await pool.Events.WaitToReadAsync(stopping))
        {
            while (pool.Events.TryRead(out var happened))
            {
                switch (happened)
                {
                    case SerfEvent.Member { Change: var change, Who: var who } member:
                        memberChanged(member);
                        if (
                            change == MemberChange.Joined
                            && ServerMember.From(who.Name, who.Address, who.Tags) is not null
                        )
                        {
                            serverJoined();
                        }

                        break;
                    case SerfEvent.User user:
                        received(user);
                        break;
                }
            }
        }
    }
}
