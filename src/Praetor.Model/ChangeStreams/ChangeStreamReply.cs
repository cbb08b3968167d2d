using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.ChangeStreams;

/// <summary>
/// A part of a change stream. It has either a page of the state at its index, or all changes between the request's
/// cursor and its index.
/// </summary>
[WireRecord]
public sealed partial record ChangeStreamReply : QueryMeta
{
    /// <inheritdoc cref="ChangeStreamCursor.Epoch"/>
    public ulong Epoch { get; init; }

    /// <inheritdoc cref="ChangeStreamCursor.Scope"/>
    public ulong Scope { get; init; }

    /// <summary>One of the <see cref="ResetReasons"/> on the first page of a state, and otherwise empty.</summary>
    public string Reset { get; init; } = "";

    /// <summary>A page of the state, which may be empty. It is null in a reply with changes.</summary>
    public ChangeSet? State { get; init; }

    /// <summary>The key after which the next page begins. It is empty if no page follows.</summary>
    public ByteString StateAfter { get; init; }

    /// <summary>One element for each log entry that has changed records which the client may read.</summary>
    public IReadOnlyList<ChangeSet>? Changes { get; init; }

    /// <summary>Creates the cursor of a client that has applied this reply up to an index.</summary>
    public ChangeStreamCursor CreateCursor(ulong index) =>
        new()
        {
            Index = index,
            Epoch = Epoch,
            Scope = Scope,
        };
}

/// <summary>Why a stream sends the whole state. docs/reference/change-stream.md explains each reason.</summary>
public static class ResetReasons
{
    public const string Start = "start";
    public const string History = "history";
    public const string Restore = "restore";
    public const string Permissions = "permissions";
}
