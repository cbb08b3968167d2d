using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Log;

/// <summary>
/// What an entry is for. The numbers are HashiCorp Raft's, as the wire and Consul's log store carry them.
/// </summary>
public enum LogEntryType : byte
{
    /// <summary>For the state machine.</summary>
    Command = 0,

    /// <summary>Appended by a new leader, to commit what its predecessors left.</summary>
    Noop = 1,

    /// <summary>Changes nothing. Once it is applied, all earlier entries are applied too.</summary>
    Barrier = 4,

    /// <summary>Sets the Raft configuration from this entry on.</summary>
    Configuration = 5,
}

/// <summary>One entry of the log. Immutable; its bytes are shared and must not be changed.</summary>
public sealed record LogEntry : IWireRecord<LogEntry>, IContentRecord<LogEntry>
{
    public required LogIndex Index { get; init; }

    /// <summary>The term of the leader that appended it.</summary>
    public required Term Term { get; init; }

    public required LogEntryType Type { get; init; }

    /// <summary>The command or configuration; empty for the others.</summary>
    public ReadOnlyMemory<byte> Data { get; init; }

    /// <summary>Metadata, such as Consul's chunking information. Usually empty.</summary>
    public ReadOnlyMemory<byte> Extensions { get; init; }

    /// <summary>
    /// When the leader appended it, by its wall clock. Raft and the replicated state never depend on it. A server uses
    /// it for its lock delays, its journal and the expiry of the change stream.
    /// </summary>
    public GoTime AppendedAt { get; init; }

    /// <inheritdoc/>
    public static LogEntry ReadMsgPack(ref MsgPackReader reader) => LogEntryCodec.Read(ref reader);

    /// <inheritdoc/>
    public void WriteMsgPack(ref MsgPackWriter writer) => LogEntryCodec.Write(this, writer);

    /// <inheritdoc/>
    public bool SameContent(LogEntry? other) =>
        other is not null
        && Type == other.Type
        && Data.Span.SequenceEqual(other.Data.Span)
        && Extensions.Span.SequenceEqual(other.Extensions.Span);
}
