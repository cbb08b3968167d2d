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
    /// The ID of the sender's cluster, or empty. Consul ignores this field and the next two.
    /// </summary>
    [WireField(OmitEmpty = true)]
    public string RaftClusterId { get; init; } = "";

    /// <summary>The highest cluster version that the sender supports.</summary>
    [WireField(OmitEmpty = true)]
    public int ClusterVersion { get; init; }

    /// <summary>The ID of the server that a request is meant for.</summary>
    [WireField(OmitEmpty = true)]
    public string Receiver { get; init; } = "";
}
