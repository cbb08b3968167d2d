using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Kv;

namespace Praetor.Model.Transactions;

/// <summary>An operation on a key, as clients send it.</summary>
[JsonRecord(GoType = "api.KVTxnOp")]
public sealed partial record ApiKvTxnOp
{
    /// <summary>
    /// The operation. The writes are <c>set</c>, <c>cas</c>, <c>lock</c>, <c>unlock</c>, <c>delete</c>,
    /// <c>delete-cas</c> and <c>delete-tree</c>. The reads are <c>get</c>, <c>get-or-empty</c> and <c>get-tree</c>. The
    /// conditions are <c>check-index</c>, <c>check-session</c> and <c>check-not-exists</c>.
    /// </summary>
    public string Verb { get; init; } = "";

    /// <summary>The key, or the prefix for <c>get-tree</c> and <c>delete-tree</c>.</summary>
    public ByteString Key { get; init; }

    /// <summary>The value to write to the key.</summary>
    public byte[]? Value { get; init; }

    /// <inheritdoc cref="DirEntry.Flags"/>
    public ulong Flags { get; init; }

    /// <summary>
    /// The <c>ModifyIndex</c> that the key must have for <c>cas</c>, <c>delete-cas</c> and <c>check-index</c>.
    /// </summary>
    public ulong Index { get; init; }

    /// <summary>The session ID for <c>lock</c>, <c>unlock</c> and <c>check-session</c>.</summary>
    public string Session { get; init; } = "";

    /// <summary>
    /// For <c>set</c>, <c>cas</c> and <c>unlock</c>: the time to live, such as <c>30s</c>, after which the leader
    /// deletes the key. The minimum is <c>1s</c>. Consul lacks this field.
    /// </summary>
    [FieldName("TTL")]
    [JsonField(OmitEmpty = true)]
    public string Ttl { get; init; } = "";

    /// <summary>An alternative to <c>TTL</c>. To keep a key's expiry, send the time that a read returned.</summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? ExpiresAt { get; init; }

    /// <summary>Praetor has no namespaces. Leave this field empty.</summary>
    public string Namespace { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    public string Partition { get; init; } = "";
}
