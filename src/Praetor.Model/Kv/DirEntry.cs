using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Kv;

/// <summary>A key with its value, lock and expiry.</summary>
[WireRecord]
[JsonRecord]
public sealed partial record DirEntry : IRaftIndexed
{
    // The session ID, or an Expiring. A server holds millions of KV entries, and most never expire. A field for the
    // time would add 24 bytes to each of them.
    private readonly object _lifetime = "";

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
    public string Session
    {
        get => _lifetime as string ?? ((Expiring)_lifetime).Session;
        init => _lifetime = _lifetime is Expiring expiring ? expiring with { Session = value } : value;
    }

    /// <summary>The time in UTC after which the leader deletes the key. It is absent if the key has no TTL.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public GoTime? ExpiresAt
    {
        get => (_lifetime as Expiring)?.At;
        init => _lifetime = value is { } at ? new Expiring(Session, at) : Session;
    }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }

    private sealed record Expiring(string Session, GoTime At);
}
