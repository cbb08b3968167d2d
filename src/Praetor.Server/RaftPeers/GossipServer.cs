using System.Collections.Immutable;
using Praetor.Consensus;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;

namespace Praetor.Server.RaftPeers;

/// <summary>A server of this datacenter in the LAN pool. It may have failed or left.</summary>
/// <param name="Server">What it announces in its tags.</param>
/// <param name="Status">Its status in the pool.</param>
/// <param name="Version">The version of Consul that it is, or is compatible with.</param>
internal sealed record GossipServer(ServerMember Server, MemberStatus Status, string Version)
{
    public string Name => Server.Name;

    public ServerId Id => new(Server.Id);

    /// <summary>The server's RPC address, as host and port.</summary>
    public string Address => Server.Address.Address;

    public bool IsAlive => Status == MemberStatus.Alive;

    /// <summary>
    /// The servers among the members, in the order of their names, which is the same on every server.
    /// </summary>
    public static IReadOnlyList<GossipServer> From(ImmutableArray<SerfMember> members, string datacenter) =>
        [
            .. from member in members
            let server = ServerMember.From(member.Name, member.Address, member.Tags)
            where server is not null && server.Id.Length > 0 && server.Address.Datacenter == datacenter
            orderby server.Name, member.Name
            select new GossipServer(server, member.Status, MemberVersion.ReadText(member.Tags)),
        ];

    public override string ToString() => $"{Name} ({Id} at {Address})";
}
