using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;

namespace Praetor.Server.Commands;

/// <summary>
/// The ACL token that caused a Raft command, which the journal shows. A request handler gets its author from
/// <see cref="Requests.Caller.Author"/>.
/// </summary>
/// <remarks>
/// The accessor ID is the first field of the command's map. Consul, like our own readers, skips a field that it does
/// not know. The extensions of a log entry cannot carry the ID, because Consul treats any extension as a chunk of a
/// large command.
/// </remarks>
internal readonly record struct CommandAuthor(string? AccessorId)
{
    /// <summary>For a command that no token caused, such as that of a leader task.</summary>
    public static CommandAuthor None => default;

    /// <summary>
    /// The author of commands that are replicated from the primary datacenter. It counts as an operator, because such a
    /// command may revoke access.
    /// </summary>
    public static CommandAuthor Replication => new() { IsOperator = true };

    /// <summary>Whether the token has <c>acl:write</c> or <c>operator:write</c>. Only the quota reads this.</summary>
    public bool IsOperator { get; init; }

    /// <summary>The verified identity of a login. It takes the place of the accessor ID, which a login lacks.</summary>
    private string? Subject { get; init; }

    // "AuthorSub" in msgpack.
    private static ReadOnlySpan<byte> SubjectField => [0xa9, 0x41, 0x75, 0x74, 0x68, 0x6f, 0x72, 0x53, 0x75, 0x62];

    // "AuthorID" in msgpack.
    private static ReadOnlySpan<byte> Field => [0xa8, 0x41, 0x75, 0x74, 0x68, 0x6f, 0x72, 0x49, 0x44];

    /// <summary>The author of the command that creates a login's token.</summary>
    public static CommandAuthor FromLogin(string subject) => new() { Subject = subject };

    /// <summary>
    /// Returns the command with this author. It stays unchanged if there is no author, or if it has no map.
    /// </summary>
    public ReadOnlyMemory<byte> AddTo(ReadOnlyMemory<byte> command)
    {
        if (
            (AccessorId ?? Subject) is not { Length: > 0 } author
            || FindMap(command.Span, out var kind) is not { IsEmpty: false } map
        )
        {
            return command;
        }

        // The extra 16 bytes leave room for longer msgpack headers.
        var output = new ArrayBufferWriter<byte>(command.Length + Field.Length + author.Length + 16);
        var reader = new MsgPackReader(map);
        var writer = new MsgPackWriter(output);
        writer.WriteEncoded(kind.IsEmpty ? command.Span[..1] : kind);
        writer.WriteMapHeader(reader.EnterMap() + 1);
        writer.WriteEncoded(AccessorId is null ? SubjectField : Field);
        writer.WriteString(author);
        writer.WriteEncoded(reader.Unread);
        if (kind.IsEmpty)
        {
            return output.WrittenMemory;
        }

        var wrapped = new ArrayBufferWriter<byte>(output.WrittenCount + 16);
        wrapped.Write(command.Span[..1]);
        new MsgPackWriter(wrapped).WriteRaw(output.WrittenSpan);
        return wrapped.WrittenMemory;
    }

    /// <summary>
    /// Returns the accessor ID in an applied command, or an empty string if the command has no author.
    /// </summary>
    public static string Read(ReadOnlySpan<byte> command) => ReadFirst(command, Field);

    /// <summary>Returns the subject in an applied command, or an empty string if no login has caused the command.</summary>
    public static string ReadSubject(ReadOnlySpan<byte> command) => ReadFirst(command, SubjectField);

    private static string ReadFirst(ReadOnlySpan<byte> command, ReadOnlySpan<byte> name)
    {
        var reader = new MsgPackReader(FindMap(command, out _));
        return
            !reader.IsAtEnd
            && reader.EnterMap() > 0
            && reader.TryReadEncoded(name)
            && reader.NextKind == MsgPackKind.Raw
            ? reader.ReadString()
            : "";
    }

    /// <summary>
    /// Returns the command's msgpack map, or an empty span for lists and protobuf. A config entry command is a byte
    /// string that holds the kind and then the map.
    /// </summary>
    private static ReadOnlySpan<byte> FindMap(ReadOnlySpan<byte> command, out ReadOnlySpan<byte> kind)
    {
        kind = [];
        var type = (MessageType)(command[0] & ~Command.IgnoreUnknownFlag);
        if (type is > MessageType.SystemMetadata and not MessageType.Journal)
        {
            return [];
        }

        var reader = new MsgPackReader(command[1..]);
        if (type == MessageType.ConfigEntry)
        {
            var content = reader.ReadRaw();
            reader = new MsgPackReader(content);
            reader.Skip();
            kind = content[..reader.Position];
        }

        return reader.NextKind == MsgPackKind.Map ? reader.Unread : [];
    }
}
