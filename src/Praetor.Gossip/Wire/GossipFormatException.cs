namespace Praetor.Gossip.Wire;

/// <summary>Why data from a peer was rejected. The metrics count each reason separately.</summary>
internal enum GossipFault
{
    /// <summary>The bytes are not a valid message.</summary>
    Malformed,

    /// <summary>A length, count or size exceeds its limit.</summary>
    TooLarge,

    /// <summary>The checksum does not match the data.</summary>
    Checksum,

    /// <summary>The label is not the pool's.</summary>
    Label,

    /// <summary>No key of the keyring can decrypt it.</summary>
    Key,

    /// <summary>
    /// The message is unencrypted although the pool requires encryption, or encrypted although the pool has no keys.
    /// </summary>
    Encryption,
}

/// <summary>
/// Thrown when data from a peer is rejected. The receiver drops the packet or closes the stream, and counts the fault.
/// </summary>
/// <param name="fault">The reason to report in the metrics.</param>
/// <param name="message">A description for the log.</param>
internal sealed class GossipFormatException(GossipFault fault, string message) : Exception(message)
{
    /// <summary>The text of memberlist for a message with an unknown key.</summary>
    public const string NoKey = "No installed keys could decrypt the message";

    /// <summary>The reason to report in the metrics.</summary>
    public GossipFault Fault { get; } = fault;
}
