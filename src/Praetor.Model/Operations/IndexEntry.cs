using Praetor.Foundation.Wire;

namespace Praetor.Model.Operations;

/// <summary>The index of a table or part of one (snapshot record 16).</summary>
[WireRecord]
public sealed partial record IndexEntry
{
    /// <summary>The table or part, such as <c>kvs</c> or <c>service.web</c>.</summary>
    public string Key { get; init; } = "";

    /// <summary>The Raft index of the last change to what the key names.</summary>
    public ulong Value { get; init; }
}
