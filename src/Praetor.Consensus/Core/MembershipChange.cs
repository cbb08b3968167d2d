namespace Praetor.Consensus.Core;

/// <summary>Changes one server. If several changed at once, the old and the new majority might not overlap.</summary>
internal abstract record MembershipChange
{
    /// <summary>Adds a server, or gives a known one another suffrage or address.</summary>
    internal sealed record Put(RaftServer Server) : MembershipChange;

    /// <summary>Removes a server from the Raft configuration.</summary>
    internal sealed record Remove(ServerId Id) : MembershipChange;

    /// <summary>
    /// The configuration after the change; null if the change is invalid: nothing changes, or no voter would be left.
    /// </summary>
    public ServerConfiguration? ApplyTo(ServerConfiguration before)
    {
        var servers = before.Servers.ToList();
        switch (this)
        {
            case Put put:
                var at = servers.FindIndex(server => server.Id == put.Server.Id);
                if (at < 0)
                {
                    servers.Add(put.Server);
                }
                else
                {
                    servers[at] = put.Server;
                }

                break;
            case Remove remove:
                servers.RemoveAll(server => server.Id == remove.Id);
                break;
            default:
                throw new Foundation.InvariantException($"Unhandled change {this}.");
        }

        var after = new ServerConfiguration(servers);
        return after.Equals(before) || after.VoterCount == 0 ? null : after;
    }
}
