using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Kv;

/// <summary>A key with its value and lock.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record DirEntry : IRaftIndexed
{
    /// <summary>How many times a session has acquired the lock on this key.</summary>
    public ulong LockIndex { get; init; }

    /// <summary>The full key of the KV entry.</summary>
    public ByteString Key { get; init; }

    /// <summary>A number that the client stores with the value. Praetor does not interpret the number.</summary>
    public ulong Flags { get; init; }

    /// <summary>The value of the KV entry. An empty value is null.</summary>
    public byte[]? Value { get; init; }

    /// <summary>The ID of the session that holds the lock, if the key is locked.</summary>
    [JsonField(OmitEmpty = true)]
    public string Session { get; init; } = "";

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
