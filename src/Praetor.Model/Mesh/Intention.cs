using System.Buffers.Binary;
using System.Text;
using Org.BouncyCastle.Crypto.Digests;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Model.Mesh;

/// <summary>
/// An intention with both of its ends: a row of the table from before Consul 1.9, and the form in which Consul's methods answer one
/// <see cref="IntentionSource"/> of an entry.
/// </summary>
[WireRecord]
[JsonRecord(DecodesItself = true, Ignores = ["DefaultAddr", "DefaultPort"])]
[FilterRecord]
public sealed partial record Intention : IRaftIndexed
{
    /// <summary>The only namespace of the community edition.</summary>
    public const string DefaultNamespace = "default";

    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public GoTime CreatedAt { get; init; } = GoTime.Zero;

    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public GoTime UpdatedAt { get; init; } = GoTime.Zero;

    /// <summary>Empty unless it was written through the interface that names intentions by ID.</summary>
    [JsonField(OmitEmpty = true)]
    public string ID { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Description { get; init; } = "";

    public string SourceNS { get; init; } = "";

    public string SourceName { get; init; } = "";

    public string DestinationNS { get; init; } = "";

    public string DestinationName { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string SourcePartition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string DestinationPartition { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string SourcePeer { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string SourceSamenessGroup { get; init; } = "";

    public string SourceType { get; init; } = "";

    /// <summary><c>allow</c> or <c>deny</c>; empty if there are permissions.</summary>
    [JsonField(OmitEmpty = true)]
    public string Action { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<PermissionRule>? Permissions { get; init; }

    [FieldName("JWT")]
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public JwtRequirement? Jwt { get; init; }

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    public int Precedence { get; init; }

    /// <summary>BLAKE2b-256 of its content, by which the old table was replicated; null without an ID.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public byte[]? Hash { get; init; }

    /// <inheritdoc/>
    public ulong CreateIndex { get; init; }

    /// <inheritdoc/>
    public ulong ModifyIndex { get; init; }

    /// <summary>The intention with the <see cref="Hash"/> that Consul gives it: over these fields, joined without separators.</summary>
    public Intention WithHash()
    {
        var precedence = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(precedence, Precedence);
        var meta = Meta?.OrderBy(static it => it.Key, StringComparer.Ordinal).Select(static it => it.Key + it.Value);

        var digest = new Blake2bDigest(256);
        digest.BlockUpdate(
            Encoding.UTF8.GetBytes(
                string.Concat(ID, Description, SourceNS, SourceName, DestinationNS, DestinationName, SourceType, Action)
            )
        );
        digest.BlockUpdate(precedence);
        digest.BlockUpdate(Encoding.UTF8.GetBytes(string.Concat(meta ?? [])));
        var hash = new byte[digest.GetDigestSize()];
        digest.DoFinal(hash);
        return this with { Hash = hash };
    }
}
