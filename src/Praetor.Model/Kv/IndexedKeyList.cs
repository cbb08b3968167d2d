using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Kv;

/// <summary>The reply of <c>KVS.ListKeys</c>.</summary>
[WireRecord]
public sealed partial record IndexedKeyList : QueryMeta
{
    public IReadOnlyList<ByteString>? Keys { get; init; }
}
