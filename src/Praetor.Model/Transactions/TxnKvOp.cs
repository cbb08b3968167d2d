using Praetor.Foundation.Wire;
using Praetor.Model.Kv;

namespace Praetor.Model.Transactions;

/// <summary>An operation on a key.</summary>
[WireRecord]
public sealed partial record TxnKvOp
{
    /// <summary>One of the constants of <see cref="KvOp"/>.</summary>
    public string Verb { get; init; } = "";

    /// <summary>The key and the value to write. Conditions compare against this KV entry's index.</summary>
    [FieldName("DirEnt")]
    public DirEntry Entry { get; init; } = DirEntry.Empty;

    /// <inheritdoc cref="KvsRequest.Ttl"/>
    [FieldName("TTL")]
    [WireField(OmitEmpty = true)]
    public string Ttl { get; init; } = "";
}
