using System.Globalization;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ChangeStreams;

/// <summary>A position in a change stream, which means the same at every server.</summary>
[WireRecord]
public sealed partial record ChangeStreamCursor
{
    /// <summary>The Raft index of the client's copy.</summary>
    public ulong Index { get; init; }

    /// <summary>A random number that differs between clusters, and that changes with each restore.</summary>
    public ulong Epoch { get; init; }

    /// <summary>
    /// A hash of the subject and of the token's rules. It is 0 if the client has no complete copy. Such a cursor only
    /// keeps the client from receiving an older state.
    /// </summary>
    public ulong Scope { get; init; }

    /// <summary>Reads the result of <see cref="ToText"/>. Returns null for any other text.</summary>
    public static ChangeStreamCursor? Parse(string text) =>
        text.Split('-', 4) is [var first, var second, var third]
        && ulong.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
        && ulong.TryParse(second, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var epoch)
        && ulong.TryParse(third, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var scope)
            ? new ChangeStreamCursor
            {
                Index = index,
                Epoch = epoch,
                Scope = scope,
            }
            : null;

    public string ToText() => string.Create(CultureInfo.InvariantCulture, $"{Index}-{Epoch:x}-{Scope:x}");
}
