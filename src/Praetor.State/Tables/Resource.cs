using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Google.Protobuf;
using Praetor.Foundation.Wire;
using Praetor.Model.Encoded;
using Praetor.Model.Protos;

namespace Praetor.State.Tables;

/// <summary>A record of Consul's experimental resource API, kept in its protobuf form.</summary>
/// <remarks>
/// A record counts as known only if its ID has a UID of the right length, a name, a group and a kind.
/// </remarks>
/// <param name="Key">Its type, tenancy and name; the hash of its bytes if it does not have the expected form.</param>
/// <param name="Uid">Distinguishes successive resources with the same name. Null for an unrecognized record.</param>
/// <param name="Version">
/// The index of the entry that wrote it last. In a request: the version to replace, empty for none.
/// </param>
/// <param name="Encoded">The protobuf message.</param>
internal sealed record Resource(byte[] Key, string? Uid, string Version, byte[] Encoded)
{
    // A UID is a ULID in its text form.
    private const int UidLength = 26;

    /// <summary>
    /// A resource from its message. Bytes of any other form are kept as they are, so that no snapshot loses a record.
    /// </summary>
    public static Resource Parse(ReadOnlySpan<byte> message)
    {
        try
        {
            var decoded = ProtobufMessages.Decode<ResourceMessage>(message);
            if (Named(decoded.Id, decoded.Version) is { } resource)
            {
                return resource.WithContent(decoded);
            }
        }
        catch (WireFormatException)
        {
            // An undecodable message is kept as an unknown record too.
        }

        return Unknown(message);
    }

    /// <summary>An opaque record that is preserved in snapshots. No log entry can address it.</summary>
    public static Resource Unknown(ReadOnlySpan<byte> message) =>
        new(SHA256.HashData(message), Uid: null, "", message.ToArray());

    /// <summary>
    /// A resource without content, from the message of its ID; null if the ID does not have the expected form.
    /// </summary>
    public static Resource? Named(ResourceId? id, string version)
    {
        if (id is not { Uid.Length: UidLength, Name.Length: > 0, Type: { Group.Length: > 0, Kind.Length: > 0 } type })
        {
            return null;
        }

        // The key is case-sensitive. It omits the group's version, so that a write with a newer version replaces the
        // resource.
        var tenancy = id.Tenancy ?? new ResourceTenancy();
        var key = string.Join(
            '\0',
            type.Group,
            type.Kind,
            tenancy.Partition,
            tenancy.PeerName,
            tenancy.Namespace,
            id.Name,
            ""
        );
        return new Resource(Encoding.UTF8.GetBytes(key), id.Uid, version, []);
    }

    /// <summary>Returns this resource with new content, and with the log index as its version.</summary>
    public Resource WrittenAt(ulong index, ResourceMessage message) =>
        WithContent(new ResourceMessage(message) { Version = index.ToString(CultureInfo.InvariantCulture) });

    private Resource WithContent(ResourceMessage message)
    {
        message.Metadata.SortBy(static pair => pair.Key);
        message.Status.SortBy(static pair => pair.Key);
        return this with { Version = message.Version, Encoded = message.ToByteArray() };
    }
}
