using System.Net;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;

namespace Praetor.Server.Takeover;

/// <summary>
/// Joins the LAN pool again during a takeover. The other members do not reconnect to a member that has left, so without
/// <c>retry_join</c> nothing else would end a partition. Not thread-safe.
/// </summary>
internal sealed class RepeatedJoin(GossipPool lan)
{
    private int _attempts;

    /// <summary>Tries to join through one member. Each call picks the next member.</summary>
    public async Task TryNextAsync(CancellationToken cancellationToken)
    {
        var alive =
            from member in lan.View.Members
            where member.Status == MemberStatus.Alive && member.Name != lan.Name
            select new IPEndPoint(member.Address, member.Port).ToString();
        List<string> addresses = [.. alive.Union(lan.RememberedAddresses, StringComparer.Ordinal)];
        if (addresses.Count > 0)
        {
            await lan.JoinAsync([addresses[_attempts++ % addresses.Count]], ignoresOldEvents: true, cancellationToken);
        }
    }
}
