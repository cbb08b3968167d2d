using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Kv;

/// <summary>The reply of <c>KVS.Get</c> and <c>KVS.List</c>.</summary>
[WireRecord]
public sealed partial record IndexedDirEntries : QueryMeta
{
    public IReadOnlyList<DirEntry>? Entries { get; init; }
}
