using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;

namespace Praetor.State.Tables;

/// <summary>A record of Consul's experimental resource API, kept in its protobuf form.</summary>
/// <remarks>A record counts as known only if its ID has a UID of the right length, a name, a group and a kind.</remarks>
/// <param name="Key">Its type, tenancy and name; the hash of its bytes if it does not have the expected form.</param>
/// <param name="Uid">Differs between resources that had the same name one after another; null without the expected form.</param>
/// <param name="Version">The index of the entry that wrote it last. In a request: the version to replace, empty for none.</param>
/// <param name="Encoded">The protobuf message.</param>
internal sealed record Resource(byte[] Key, string? Uid, string Version, byte[] Encoded)
{
    // Fields of a resource.
    private const int IdField = 1;
    private const int VersionField = 3;
    private const int MetadataField = 5;
    private const int StatusField = 6;

    // Fields of its ID. The type has group, version of the group and kind; the tenancy has partition, namespace and peer.
    private const int UidField = 1;
    private const int NameField = 2;
    private const int TypeField = 3;
    private const int TenancyField = 4;

    // A UID is a ULID in its text form.
    private const int UidLength = 26;

    /// <summary>A resource from its message. Bytes of any other form are kept as they are, so that no snapshot loses a record.</summary>
    public static Resource Of(ReadOnlySpan<byte> message)
    {
        try
        {
            var fields = new ProtobufMessage(message);
            if (Named(fields.Message(IdField), fields.Text(VersionField)) is { } resource)
            {
                var sorted = ProtobufRecord.Decode(message).WithSortedMap(MetadataField).WithSortedMap(StatusField);
                return resource with { Encoded = sorted.Encoded.ToArray() };
            }
        }
        catch (WireFormatException)
        {
            // Not the expected form either.
        }

        return Unknown(message);
    }

    /// <summary>A record that is only kept: no log entry finds it.</summary>
    public static Resource Unknown(ReadOnlySpan<byte> message) =>
        new(SHA256.HashData(message), Uid: null, "", message.ToArray());

    /// <summary>A resource without content, from the message of its ID; null if the ID does not have the expected form.</summary>
    /// <exception cref="WireFormatException">The ID is no protobuf message.</exception>
    public static Resource? Named(ProtobufMessage id, string version)
    {
        var type = id.Message(TypeField);
        var tenancy = id.Message(TenancyField);
        var (uid, name, group, kind) = (id.Text(UidField), id.Text(NameField), type.Text(1), type.Text(3));
        if (uid.Length != UidLength || name.Length == 0 || group.Length == 0 || kind.Length == 0)
        {
            return null;
        }

        // The version of the group is no part of the key: a write with a newer one replaces the resource. Upper and lower case differ.
        var key = string.Join('\0', group, kind, tenancy.Text(1), tenancy.Text(3), tenancy.Text(2), name, "");
        return new Resource(Encoding.UTF8.GetBytes(key), uid, version, []);
    }

    /// <summary>The same resource as the entry with that index writes it.</summary>
    public Resource WrittenAt(ulong index)
    {
        var version = index.ToString(CultureInfo.InvariantCulture);
        return this with
        {
            Version = version,
            Encoded = ProtobufRecord.Decode(Encoded).With(VersionField, version).Encoded.ToArray(),
        };
    }
}
