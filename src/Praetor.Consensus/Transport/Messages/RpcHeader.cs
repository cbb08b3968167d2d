using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport.Messages;

/// <summary>
/// The fields that all of HashiCorp Raft's requests and responses begin with (its RPCHeader, protocol version 3).
/// </summary>
internal abstract record RpcHeader
{
    /// <summary>What this version of the protocol is called on the wire.</summary>
    public const ulong Version = 3;

    public ulong ProtocolVersion { get; init; }

    /// <summary>The sender's ID; null from versions of HashiCorp Raft before 1.3, and in some responses.</summary>
    [FieldName("ID")]
    public byte[]? Id { get; init; }

    /// <summary>The sender's address; null as <see cref="Id"/> is.</summary>
    [FieldName("Addr")]
    public byte[]? Address { get; init; }

    /// <summary>
    /// Checks that a response counts for the server that was asked: it names that server or none, or it comes from that
    /// server's successor, which has lost its data and has a new ID. A successor is not in the group yet, and itself
    /// announces an address that the group has for the old server alone. So no process counts twice.
    /// </summary>
    /// <exception cref="WrongServerException">It comes from another server.</exception>
    public void CheckSender(ServerId expected, ServerConfiguration group)
    {
        if (Id is not { Length: > 0 } || TextPool.Get(Id) is var sender && sender == expected.Value)
        {
            return;
        }

        var address = TextPool.Get(Address);
        var there = group.Servers.Where(server => server.Address == address).Select(static server => server.Id);
        if (group.Find(new ServerId(sender)) is not null || !there.SequenceEqual([expected]))
        {
            throw new WrongServerException(sender);
        }
    }
}
