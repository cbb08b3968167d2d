using System.Text.Json;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Encoded;

namespace Praetor.Model.ConfigEntries;

/// <summary>
/// A configuration entry of the service mesh, of any kind. It is kept encoded, so that fields and kinds which only a
/// newer Consul knows survive; <see cref="As{T}"/> gives the record of its kind.
/// </summary>
/// <param name="Kind">One of <see cref="ConfigEntryKinds"/>, or a kind that only a newer Consul knows.</param>
/// <param name="Content">Its fields.</param>
public sealed record ConfigEntry(string Kind, EncodedRecord Content) : IRaftIndexed
{
    /// <summary>Its name; the kinds of which there is only one entry do not all write it down.</summary>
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

    /// <summary>An entry with all fields of a record.</summary>
    public static ConfigEntry Of<T>(string kind, T record)
        where T : IWireRecord<T> => new(kind, EncodedRecord.Of(record));

    /// <summary>What a deletion says of an entry: no field but its name and the index of the condition.</summary>
    public static ConfigEntry ForDeletion(string kind, string name, ulong modifyIndex) =>
        new(kind, EncodedRecord.Empty.With("Name"u8, name).WithIndexes(0, modifyIndex));

    /// <summary>
    /// The entry as the record of its kind, without fields that the record does not have. Only the first call decodes.
    /// </summary>
    /// <exception cref="WireFormatException">A peer has sent fields of other types.</exception>
    public T As<T>()
        where T : class, IWireRecord<T> => Content.As<T>();

    /// <inheritdoc cref="EncodedRecord.WithIndexes"/>
    public ConfigEntry WithIndexes(ulong createIndex, ulong modifyIndex) =>
        this with
        {
            Content = Content.WithIndexes(createIndex, modifyIndex),
        };

    /// <summary>The fields in msgpack, without the indexes: equal for two writes of the same entry.</summary>
    public byte[] ToBytes() => Content.WithIndexes(0, 0).Encoded.ToArray();

    /// <summary>The reverse of <see cref="ToBytes"/>.</summary>
    public static ConfigEntry FromBytes(string kind, ReadOnlySpan<byte> bytes) =>
        new(kind, EncodedRecord.Decode(bytes));

    /// <summary>
    /// The entry with the status of the stored one instead of its own, or with an empty status if none is stored. An
    /// entry of a kind without a status stays as it is.
    /// </summary>
    public ConfigEntry WithStatusOf(ConfigEntry? stored)
    {
        if (!(stored ?? this).Content.Has("Status"u8))
        {
            return this;
        }

        var status = stored?.Content.Record("Status"u8) ?? EncodedRecord.Of(EntryStatus.Empty);
        return this with { Content = Content.WithEncoded("Status"u8, status.Encoded) };
    }

    /// <summary>A gateway or route with the status that its controller has computed. The hash stays.</summary>
    public ConfigEntry WithStatus(EntryStatus status) =>
        this with
        {
            Content = Content.WithEncoded("Status"u8, EncodedRecord.Of(status).Encoded),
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
    /// Whether two entries of an ingress gateway have the same listeners, or two of a terminating gateway the same
    /// services. Unknown fields within those count too: a newer Consul compares them, and moves an index if they
    /// differ.
    /// </summary>
    public bool HasSameLinks(ConfigEntry other)
    {
        var links = Kind == ConfigEntryKinds.IngressGateway ? "Listeners"u8 : "Services"u8;
        return Content.Field(links).SequenceEqual(other.Content.Field(links));
    }

    /// <summary>
    /// Whether a key is there twice, which only a caller of the server port can send. <see cref="Name"/> is then the
    /// first name, by which rights are checked, and a decoded record has the last.
    /// </summary>
    public bool HasRepeatedKey()
    {
        var reader = new MsgPackReader(Content.Encoded);
        return CanonicalMsgPack.HasRepeatedKey(ref reader);
    }

    /// <summary>Appends the entry as Consul shows it.</summary>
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
    /// The entry with a hash of its fields, but for indexes and status: entries with equal hashes say the same. Consul
    /// computes another number, and both keep the one that they are given.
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

    /// <summary>Reads the fields of an entry from the one value that has them.</summary>
    /// <exception cref="WireFormatException">The bytes are no entry.</exception>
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
            // This kind encodes itself, and what does stands in a raw string of its own.
            writer.WriteRaw(Content.Encoded);
        }
        else
        {
            writer.WriteEncoded(Content.Encoded);
        }
    }
}
