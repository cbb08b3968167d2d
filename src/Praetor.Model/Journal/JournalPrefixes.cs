using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Journal;

/// <summary>
/// The keys whose values the journal keeps. The longest prefix that matches decides; without one, no value is kept.
/// </summary>
[WireRecord]
[JsonRecord]
public sealed partial record JournalPrefixes
{
    // Each KV write is compared with every prefix.
    private const int CountMax = 64;
    private const int BytesMax = 512;

    /// <summary>The key prefixes whose values the journal keeps. The empty prefix matches all keys.</summary>
    public IReadOnlyList<string>? Keep { get; init; }

    /// <summary>
    /// The key prefixes whose values the journal does not keep. If a prefix is in both lists, its values are not kept.
    /// </summary>
    public IReadOnlyList<string>? Except { get; init; }

    public string? Fault()
    {
        if (
            (Keep?.Count ?? 0) + (Except?.Count ?? 0) > CountMax
            || (Keep ?? []).Concat(Except ?? []).Any(static it => Encoding.UTF8.GetByteCount(it) > BytesMax)
        )
        {
            return $"at most {CountMax} prefixes of {BytesMax} bytes each can be named";
        }

        if ((Keep ?? []).Concat(Except ?? []).Any(static it => it.StartsWith('/')))
        {
            return "a KV prefix must not begin with a slash";
        }

        return null;
    }
}

[WireRecord]
public sealed partial record JournalPrefixesRequest : WriteRequest, IServerRequest
{
    public string Datacenter { get; init; } = "";

    public JournalPrefixes Prefixes { get; init; } = JournalPrefixes.Empty;
}

[WireRecord]
public sealed partial record JournalPrefixesReply : QueryMeta
{
    public JournalPrefixes Prefixes { get; init; } = JournalPrefixes.Empty;
}
