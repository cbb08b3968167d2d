using System.Net.Sockets;
using Praetor.Consensus.Transport;
using Praetor.Gossip.Pool;
using Praetor.Model.Membership;
using Praetor.Rpc.Pool;
using Praetor.Rpc.Port;

namespace Praetor.Composition;

/// <summary>Opens Raft connections to the shared server port.</summary>
/// <param name="dialer">Opens the connections.</param>
/// <param name="lan">The LAN gossip pool, whose tags show which servers use TLS.</param>
/// <param name="datacenter">The datacenter.</param>
internal sealed class RaftDialer(ServerDialer dialer, GossipPool lan, string datacenter) : IRaftDialer
{
    public async ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken)
    {
        try
        {
            return await dialer.DialAsync(ServerAt(address), ConnectionKind.Raft, cancellationToken);
        }
        catch (IOException refused)
            when (refused.InnerException is SocketException { SocketErrorCode: SocketError.ConnectionRefused })
        {
            throw new ConnectionRefusedException(refused.Message, refused);
        }
    }

    /// <summary>
    /// Looks up a Raft address in the LAN pool. A server that is not in the pool yet is dialed without TLS, if the
    /// configuration allows that.
    /// </summary>
    private ServerAddress ServerAt(string address) =>
        lan.View.Members.Select(static member => ServerMember.From(member.Name, member.Address, member.Tags)?.Address)
            .FirstOrDefault(server => server?.Address == address)
        ?? new ServerAddress("", datacenter, address, UsesTls: false);
}
