using System.Collections.Immutable;
using System.Runtime.InteropServices;
using System.Text.Json;
using Praetor.Renderer.Queries;

namespace Praetor.Renderer.Consul;

/// <summary>The KV entries of a prefix, as the events of a change stream describe them. Pure.</summary>
internal sealed record PrefixCopy
{
    public static PrefixCopy Empty { get; } = new();

    /// <summary>The JSON of each entry, in the order of the list endpoint.</summary>
    public ImmutableSortedDictionary<string, byte[]> Entries { get; private init; } =
        ImmutableSortedDictionary.Create<string, byte[]>(JsonRecords.ByteOrder);

    /// <summary>The index at which the entries are the state of the prefix. It is 0 while they are incomplete.</summary>
    public ulong Index { get; private init; }

    /// <exception cref="InvalidOperationException">The event is malformed, or has an ambiguous key.</exception>
    public PrefixCopy Apply(string type, JsonElement fields) =>
        type switch
        {
            "reset" => Empty,
            "state" => this with { Entries = Merge(fields) },
            "heartbeat" when Index == 0 => this,
            "synced" or "change" or "heartbeat" => new()
            {
                Entries = Merge(fields),
                Index = fields.At("Index").GetUInt64(),
            },
            _ => this,
        };

    /// <summary>Returns the body of the list endpoint, which deduplication shares with other processes.</summary>
    public byte[] ToBody()
    {
        using var body = new MemoryStream();
        foreach (var entry in Entries.Values)
        {
            body.Write(body.Length == 0 ? "["u8 : ","u8);
            body.Write(entry);
        }

        body.Write(Entries.IsEmpty ? [] : "]"u8);
        return body.ToArray();
    }

    private ImmutableSortedDictionary<string, byte[]> Merge(JsonElement fields) =>
        Entries
            .RemoveRange(fields.At("DeletedKeys").Items().Select(ReadKey))
            .SetItems(
                fields
                    .At("Entries")
                    .Items()
                    .Select(static it =>
                        KeyValuePair.Create(ReadKey(it.At("Key")), JsonMarshal.GetRawUtf8Value(it).ToArray())
                    )
            );

    /// <summary>JSON replaces the bytes that are not UTF-8, so two such keys can look the same.</summary>
    private static string ReadKey(JsonElement json) =>
        json.Text() is var key && !key.Contains('\uFFFD', StringComparison.Ordinal)
            ? key
            : throw new InvalidOperationException("a key is not valid UTF-8");
}
