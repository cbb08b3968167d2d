using System.Buffers.Binary;
using System.Text;
using Org.BouncyCastle.Crypto.Digests;
using Praetor.Foundation.Filters;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries.Intentions;

namespace Praetor.Model.Mesh;

/// <summary>
/// An intention with its source and destination. It is a row of the table from before Consul 1.9, and the form in which
/// RPC methods return one <see cref="IntentionSource"/> of a config entry.
/// </summary>
[WireRecord]
[JsonRecord(DecodesItself = true, Ignores = ["DefaultAddr", "DefaultPort"])]
[FilterRecord]
public sealed partial record Intention : IRaftIndexed
{
    /// <summary>The only namespace of the community edition.</summary>
    public const string DefaultNamespace = "default";

    /// <summary>The creation time of an intention that has an ID.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public GoTime CreatedAt { get; init; } = GoTime.Zero;

    /// <summary>The time of the last change to an intention that has an ID.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public GoTime UpdatedAt { get; init; } = GoTime.Zero;

    /// <summary>
    /// The UUID of an intention that was created with <c>POST /v1/connect/intentions</c>. Other intentions have no ID.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string ID { get; init; } = "";

    /// <inheritdoc cref="IntentionSource.Description"/>
    [JsonField(OmitEmpty = true)]
    public string Description { get; init; } = "";

    /// <summary>The namespace of the source, which is always <c>default</c>.</summary>
    public string SourceNS { get; init; } = "";

    /// <summary>The name of the source service, or <c>*</c> for all services.</summary>
    public string SourceName { get; init; } = "";

    /// <summary>The namespace of the destination, which is always <c>default</c>.</summary>
    public string DestinationNS { get; init; } = "";

    /// <summary>The name of the destination service, or <c>*</c> for all services.</summary>
    public string DestinationName { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string SourcePartition { get; init; } = "";

    /// <summary>Praetor has no admin partitions. Leave this field empty.</summary>
    [JsonField(OmitEmpty = true)]
    public string DestinationPartition { get; init; } = "";

    /// <inheritdoc cref="IntentionSource.Peer"/>
    [JsonField(OmitEmpty = true)]
    public string SourcePeer { get; init; } = "";

    /// <inheritdoc cref="IntentionSource.SamenessGroup"/>
    [JsonField(OmitEmpty = true)]
    public string SourceSamenessGroup { get; init; } = "";

    /// <inheritdoc cref="IntentionSource.Type"/>
    public string SourceType { get; init; } = "";

    /// <inheritdoc cref="IntentionSource.Action"/>
    [JsonField(OmitEmpty = true)]
    public string Action { get; init; } = "";

    /// <inheritdoc cref="IntentionSource.Permissions"/>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public IReadOnlyList<PermissionRule>? Permissions { get; init; }

    /// <inheritdoc cref="ServiceIntentions.Jwt"/>
    [FieldName("JWT")]
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public JwtRequirement? Jwt { get; init; }

    /// <summary>Your own key/value pairs for the intention.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }

    /// <inheritdoc cref="IntentionSource.Precedence"/>
    public int Precedence { get; init; }

    /// <summary>A BLAKE2b-256 hash of the content. Only an intention with an ID has a hash.</summary>
    [JsonField(OmitEmpty = true)]
    [FilterField(Ignore = true)]
    public byte[]? Hash { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }

    /// <summary>
    /// Returns a copy with Consul's <see cref="Hash"/>, which covers the fields below, joined without separators.
    /// </summary>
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
