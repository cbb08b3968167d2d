using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>
/// The <c>service-intentions</c> config entry defines who may call the service of the same name. The name <c>*</c>
/// applies to all services.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceIntentions : ConfigEntryRecord, IConfigEntryRecord<ServiceIntentions>
{
    /// <summary>The source or destination name that matches every service.</summary>
    public const string Wildcard = "*";

    /// <summary>The kind must be <c>service-intentions</c>. This field is required.</summary>
    public string Kind { get; init; } = ConfigEntryKinds.ServiceIntentions;

    /// <summary>The name of the destination service, or <c>*</c> for all services. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The intentions, with one item for each source service. The servers sort the list by precedence, and the first
    /// matching source decides. This field is required.
    /// </summary>
    public IReadOnlyList<IntentionSource>? Sources { get; init; }

    /// <summary>Requires a valid JSON Web Token (JWT) in each request to the destination.</summary>
    [FieldName("JWT")]
    [JsonField(OmitEmpty = true)]
    public JwtRequirement? Jwt { get; init; }

    /// <inheritdoc/>
    public ServiceIntentions Normalize() =>
        this with
        {
            Kind = ConfigEntryKinds.ServiceIntentions,
            Sources = Sources
                ?.Select(it => it.Normalize(Name).WithoutId())
                .OrderByDescending(static it => it.Precedence)
                .ToList(),
        };

    /// <inheritdoc/>
    public string? Fault() => IntentionRules.Validate(this, hasIds: false);
}

/// <summary>
/// One intention: what a calling service may do. The legacy fields belong to the API that identifies intentions by ID.
/// </summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IntentionSource
{
    /// <summary>The only <see cref="Type"/> of sources.</summary>
    public const string ConsulType = "consul";

    /// <summary>The name of the source service, or <c>*</c> for all services. This field is required.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// What happens to the source's connections, which is <c>allow</c> or <c>deny</c>. Set either <c>Action</c> or
    /// <c>Permissions</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Action { get; init; } = "";

    /// <summary>
    /// Rules for individual HTTP requests. The first matching rule decides. The destination must use an HTTP protocol,
    /// and must not be <c>*</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<PermissionRule>? Permissions { get; init; }

    /// <summary>
    /// The rank of the intention. A higher number wins, and an exact name ranks higher than <c>*</c>. The servers set
    /// this field.
    /// </summary>
    public int Precedence { get; init; }

    /// <summary>
    /// The ID of an intention that was created with <c>POST /v1/connect/intentions</c>. The servers set this field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string LegacyID { get; init; } = "";

    /// <summary>The type of the source. Only <c>consul</c> is accepted. The default is <c>consul</c>.</summary>
    public string Type { get; init; } = "";

    /// <summary>Your own description of the intention, with up to 512 bytes.</summary>
    [JsonField(OmitEmpty = true)]
    public string Description { get; init; } = "";

    /// <summary>The metadata of an intention that has a <c>LegacyID</c>. Do not set this field.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? LegacyMeta { get; init; }

    /// <summary>The creation time of an intention that has a <c>LegacyID</c>. The servers set this field.</summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? LegacyCreateTime { get; init; }

    /// <summary>
    /// The time of the last change to an intention that has a <c>LegacyID</c>. The servers set this field.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public GoTime? LegacyUpdateTime { get; init; }

    /// <summary>The cluster peer in which the source service runs. The default is the local cluster.</summary>
    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";

    /// <summary>
    /// Applies the intention to the source service in each member of this sameness group. You cannot also set a peer.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";

    /// <summary>
    /// Fills in the type and the precedence for this destination, and converts HTTP methods to upper case.
    /// </summary>
    public IntentionSource Normalize(string destination) =>
        this with
        {
            Type = Type.Length == 0 ? ConsulType : Type,
            Precedence = (Name == ServiceIntentions.Wildcard, destination == ServiceIntentions.Wildcard) switch
            {
                (false, false) => 9,
                (true, false) => 8,
                (false, true) => 6,
                (true, true) => 5,
            },
            Permissions = Permissions?.Select(static it => it.Normalize()).ToList(),
        };

    /// <summary>
    /// Removes the legacy ID and timestamps. The metadata stays, so that validation rejects a write that would lose it.
    /// </summary>
    public IntentionSource WithoutId() =>
        this with
        {
            LegacyID = "",
            LegacyCreateTime = null,
            LegacyUpdateTime = null,
            LegacyMeta = LegacyMeta is { Count: > 0 } ? LegacyMeta : null,
        };
}
