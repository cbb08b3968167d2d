using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Transport.Messages;

/// <summary>
/// The fields that all of HashiCorp Raft's requests and responses begin with (its RPCHeader, protocol version 3).
/// </summary>
internal abstract record RpcHeader
{
    public const ulong Version = 3;

    public ulong ProtocolVersion { get; init; }

    /// <summary>The sender's ID; null from versions of HashiCorp Raft before 1.3, and in some responses.</summary>
    [FieldName("ID")]
    public byte[]? Id { get; init; }

    /// <summary>The sender's address. Null in the same cases as <see cref="Id"/>.</summary>
    [FieldName("Addr")]
    public byte[]? Address { get; init; }

    /// <summary>
    /// Checks that a response counts for the expected server. The response must have that server's ID, no ID, or the ID
    /// of a replacement, which is the server after it has lost its data. A replacement is not in the configuration yet,
    /// and announces an address that belongs only to the expected server. No process can therefore count twice.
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
