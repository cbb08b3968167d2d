using System.Text.Json.Serialization;

namespace Praetor.Client.Models;

/// <summary>A step of a transaction that concerns a key or a tree.</summary>
public sealed class KeyValueOperation(KeyValueVerb verb, string key) : TransactionOperation
{
    /// <summary>What is done with the key.</summary>
    public KeyValueVerb Verb => verb;

    /// <summary>The key, or the prefix of a tree.</summary>
    public string Key => key;

    /// <summary>What a writing verb stores.</summary>
    public ReadOnlyMemory<byte> Value { get; set; }

    /// <summary>Stored beside the value.</summary>
    public ulong Flags { get; set; }

    /// <summary>
    /// The expected <see cref="KeyValueEntry.ModifyIndex"/>. Only <c>Cas</c>, <c>DeleteCas</c> and <c>CheckIndex</c> accept it.
    /// </summary>
    public ulong Index { get; set; }

    /// <summary>The ID of a session. Only <c>Lock</c>, <c>Unlock</c> and <c>CheckSession</c> accept it.</summary>
    public string? Session { get; set; }

    /// <summary>The time after which the servers delete the written key. Null means that it does not expire.</summary>
    [JsonPropertyName("TTL")]
    public TimeSpan? Ttl { get; set; }

    /// <summary>An alternative to <see cref="Ttl"/>. To keep the expiry of a key, copy it from the entry.</summary>
    public DateTimeOffset? ExpiresAt { get; set; }

    /// <summary>The servers ignore a condition that the verb does not have, and would write unconditionally.</summary>
    internal string? FindProblem()
    {
        if (Index != 0 && Verb is not (KeyValueVerb.Cas or KeyValueVerb.DeleteCas or KeyValueVerb.CheckIndex))
        {
            return $"The verb {Verb} for the key '{Key}' does not check Index. Use Cas, DeleteCas or CheckIndex.";
        }

        if (Session is [_, ..] && Verb is not (KeyValueVerb.Lock or KeyValueVerb.Unlock or KeyValueVerb.CheckSession))
        {
            return $"The verb {Verb} for the key '{Key}' does not check Session. Put a CheckSession operation before it.";
        }

        return Verb is KeyValueVerb.DeleteTree && string.IsNullOrEmpty(Key)
            ? "The verb DeleteTree with an empty prefix would delete the whole KV store. Name a prefix."
            : null;
    }
}

/// <summary>The operations of a transaction. If the condition of one does not hold, the transaction fails.</summary>
public enum KeyValueVerb
{
    /// <summary>Reads the key, which must exist.</summary>
    Get,

    /// <summary>Reads all keys with the prefix.</summary>
    GetTree,

    /// <summary>Creates or replaces the key.</summary>
    Set,

    /// <summary>Writes the key, which must have the index; with 0 it must not exist.</summary>
    Cas,

    /// <summary>Writes and locks the key, which no other session may hold.</summary>
    Lock,

    /// <summary>Writes and unlocks the key, which the session must hold.</summary>
    Unlock,

    /// <summary>The key must have the index.</summary>
    CheckIndex,

    /// <summary>The session must hold the key.</summary>
    CheckSession,

    /// <summary>The key must not exist.</summary>
    CheckNotExists,

    /// <summary>Deletes the key, if it exists.</summary>
    Delete,

    /// <summary>Deletes all keys with the prefix, which must not be empty.</summary>
    DeleteTree,

    /// <summary>Deletes the key, which must have the index.</summary>
    DeleteCas,

    /// <summary>Reads the key, or returns an empty entry if the key does not exist.</summary>
    GetOrEmpty,
}
