using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Encoded;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// A config entry of the service mesh, of any kind. It is kept encoded, so that fields and kinds which only a newer
/// Consul knows are preserved. <see cref="As{T}"/> returns the record of its kind.
/// </summary>
/// <param name="Kind">One of <see cref="ConfigEntryKinds"/>, or a kind that only a newer Consul knows.</param>
/// <param name="Content">Its fields.</param>
public sealed record ConfigEntry(string Kind, EncodedRecord Content) : IRaftIndexed
{
    /// <summary>The config entry's name. The <c>mesh</c> config entry does not store its name.</summary>
    public string Name => Kind == ConfigEntryKinds.Mesh ? ConfigEntryKinds.Mesh : Content.Name;

    /// <summary>
    /// The hash that the entry was given when it was written (<see cref="WithHash"/>); 0 if a controller of Consul
    /// wrote it.
    /// </summary>
    public ulong Hash => Content.Number("Hash"u8);

    /// <inheritdoc/>
    public ulong CreateIndex => Content.CreateIndex;

    /// <inheritdoc/>
    public ulong ModifyIndex => Content.ModifyIndex;

    /// <summary>Encodes a record as a config entry.</summary>
    public static ConfigEntry Create<T>(string kind, T record)
        where T : IWireRecord<T> => new(kind, EncodedRecord.From(record));

    /// <summary>
    /// Creates the config entry of a delete request, which has only a name and the check-and-set index.
    /// </summary>
    public static ConfigEntry ForDeletion(string kind, string name, ulong modifyIndex) =>
        new(kind, EncodedRecord.Empty.With("Name"u8, name).WithIndexes(0, modifyIndex));

    /// <summary>
    /// Returns the config entry as the record of its kind, without fields that the record does not have. Only the first
    /// call decodes.
    /// </summary>
    /// <exception cref="WireFormatException">Another agent has sent fields of the wrong types.</exception>
    public T As<T>()
        where T : class, IWireRecord<T> => Content.As<T>();

    /// <inheritdoc cref="EncodedRecord.WithIndexes"/>
    public ConfigEntry WithIndexes(ulong createIndex, ulong modifyIndex) =>
        this with
        {
            Content = Content.WithIndexes(createIndex, modifyIndex),
        };

    /// <summary>
    /// Returns the fields in msgpack without the indexes, so two writes of the same content give equal bytes.
    /// </summary>
    public byte[] ToBytes() => Content.WithIndexes(0, 0).Encoded.ToArray();

    /// <summary>The reverse of <see cref="ToBytes"/>.</summary>
    public static ConfigEntry FromBytes(string kind, ReadOnlySpan<byte> bytes) =>
        new(kind, EncodedRecord.Decode(bytes));

    /// <summary>
    /// Returns a copy with the status of the stored config entry, or with an empty status if none is stored. A config
    /// entry of a kind without a status is returned unchanged.
    /// </summary>
    public ConfigEntry WithStatusFrom(ConfigEntry? stored)
    {
        if (!(stored ?? this).Content.Has("Status"u8))
        {
            return this;
        }

        var status = stored?.Content.Record("Status"u8) ?? EncodedRecord.From(EntryStatus.Empty);
        return this with { Content = Content.WithEncoded("Status"u8, status.Encoded) };
    }

    /// <summary>
    /// Returns a gateway or route with the status that its controller has computed. The hash is unchanged.
    /// </summary>
    public ConfigEntry WithStatus(EntryStatus status) =>
        this with
        {
            Content = Content.WithEncoded("Status"u8, EncodedRecord.From(status).Encoded),
        };

    /// <summary>
    /// Sorts the status conditions for a comparison. Consul's leader reorders them without a log entry.
    /// </summary>
    public ConfigEntry WithSortedConditions()
    {
        try
        {
            if (Content.Record("Status"u8) is not { } status)
            {
                return this;
            }

            var conditions = status.Records("Conditions"u8).ToList();
            conditions.Sort(static (left, right) => left.Encoded.SequenceCompareTo(right.Encoded));
            var sorted = status.With("Conditions"u8, conditions);
            return this with { Content = Content.WithEncoded("Status"u8, sorted.Encoded) };
        }
        catch (WireFormatException)
        {
            // A config entry keeps unknown fields, so its Status can have any form. Its bytes are still comparable.
            return this;
        }
    }

    /// <summary>
    /// Whether two ingress gateway config entries have the same listeners, or two terminating gateway config entries
    /// have the same services. Unknown nested fields are compared too, because a newer Consul advances an index if they
    /// differ.
    /// </summary>
    public bool HasSameLinks(ConfigEntry other)
    {
        var links = Kind == ConfigEntryKinds.IngressGateway ? "Listeners"u8 : "Services"u8;
        return Content.Field(links).SequenceEqual(other.Content.Field(links));
    }

    /// <summary>
    /// Whether a key occurs twice, which only a client of the server port can cause. Permissions are checked against
    /// <see cref="Name"/>, which would be the first name, while a decoded record would have the last name.
    /// </summary>
    public bool HasRepeatedKey()
    {
        var reader = new MsgPackReader(Content.Encoded);
        return CanonicalMsgPack.HasRepeatedKey(ref reader);
    }

    /// <summary>Writes the config entry in Consul's JSON format.</summary>
    public void WriteJson(Utf8JsonWriter writer)
    {
        if (ConfigEntryKinds.FindWritable(Kind) is { } kind)
        {
            kind.WriteJson(writer, this);
        }
        else
        {
            UntypedEntryJson.Write(writer, this);
        }
    }

    /// <summary>
    /// Returns a copy with a hash of all fields except the indexes and the status, so equal hashes mean equal content.
    /// Consul computes a different hash, and both implementations keep the hash that they receive.
    /// </summary>
    public ConfigEntry WithHash()
    {
        // FNV-1a, 64 bits: http://www.isthe.com/chongo/tech/comp/fnv/
        var hash = 0xcbf29ce484222325;
        foreach (var value in Content.WithIndexes(0, 0).WithNil("Status"u8).With("Hash"u8, 0).Encoded)
        {
            hash = (hash ^ value) * 0x100000001b3;
        }

        return this with
        {
            Content = Content.With("Hash"u8, hash),
        };
    }

    /// <summary>
    /// Reads the fields of a config entry from one msgpack value, which may be wrapped in a raw string.
    /// </summary>
    /// <exception cref="WireFormatException">The bytes are not a config entry.</exception>
    internal static EncodedRecord ReadContent(ReadOnlySpan<byte> value, int depthMax = MsgPackReader.StoredDepthMax)
    {
        var reader = new MsgPackReader(value);
        return EncodedRecord.Decode(reader.NextKind == MsgPackKind.Raw ? reader.ReadRaw() : value, depthMax);
    }

    /// <summary>Appends the fields as Consul does.</summary>
    internal void WriteContent(ref MsgPackWriter writer)
    {
        if (Kind == ConfigEntryKinds.ProxyDefaults)
        {
            // Consul has a custom encoder for this kind, and wraps the output of such encoders in a raw string.
            writer.WriteRaw(Content.Encoded);
        }
        else
        {
            writer.WriteEncoded(Content.Encoded);
        }
    }
}
