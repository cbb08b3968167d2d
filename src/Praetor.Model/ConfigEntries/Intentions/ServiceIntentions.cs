using Praetor.Foundation.Decoding;
using Praetor.Foundation.Wire;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>The entry <c>service-intentions</c>: who may call the service of its name, or with <c>*</c> any service.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record ServiceIntentions : ConfigEntryRecord, IConfigEntryRecord<ServiceIntentions>
{
    /// <summary>As the name of a source or a destination: every service.</summary>
    public const string Wildcard = "*";

    public string Kind { get; init; } = ConfigEntryKinds.ServiceIntentions;

    public string Name { get; init; } = "";

    /// <summary>By falling precedence: the first one that matches decides.</summary>
    public IReadOnlyList<IntentionSource>? Sources { get; init; }

    [FieldName("JWT")]
    [JsonField(OmitEmpty = true)]
    public JwtRequirement? Jwt { get; init; }

    /// <inheritdoc/>
    public ServiceIntentions Normalize() =>
        this with
        {
            Sources = Sources
                ?.Select(it => it.Normalize(Name).WithoutId())
                .OrderByDescending(static it => it.Precedence)
                .ToList(),
        };

    /// <inheritdoc/>
    public string? Fault() => IntentionRules.FaultOf(this, hasIds: false);
}

/// <summary>One intention: what a calling service may do. The legacy fields belong to the interface that names intentions by ID.</summary>
[WireRecord]
[JsonRecord]
[ShapedRecord]
public sealed partial record IntentionSource
{
    /// <summary>The only <see cref="Type"/> of sources.</summary>
    public const string ConsulType = "consul";

    /// <summary>The calling service, or <c>*</c>.</summary>
    public string Name { get; init; } = "";

    /// <summary><c>allow</c> or <c>deny</c>; empty if there are permissions.</summary>
    [JsonField(OmitEmpty = true)]
    public string Action { get; init; } = "";

    /// <summary>The first one that matches a request decides.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<PermissionRule>? Permissions { get; init; }

    /// <summary>Computed from the two names: the fewer wildcards, the higher.</summary>
    public int Precedence { get; init; }

    [JsonField(OmitEmpty = true)]
    public string LegacyID { get; init; } = "";

    /// <summary>Always <c>consul</c> once it is stored.</summary>
    public string Type { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Description { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? LegacyMeta { get; init; }

    [JsonField(OmitEmpty = true)]
    public GoTime? LegacyCreateTime { get; init; }

    [JsonField(OmitEmpty = true)]
    public GoTime? LegacyUpdateTime { get; init; }

    /// <summary>The peer of the calling service; empty for this cluster.</summary>
    [JsonField(OmitEmpty = true)]
    public string Peer { get; init; } = "";

    /// <summary>For the service of that name in each member of the group. Excludes a peer.</summary>
    [JsonField(OmitEmpty = true)]
    public string SamenessGroup { get; init; } = "";

    /// <summary>The source with its type, with its precedence at this destination, and with HTTP methods in upper case.</summary>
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

    /// <summary>The source without its ID and times. Metadata stays, so that validation refuses the write that would lose it.</summary>
    public IntentionSource WithoutId() =>
        this with
        {
            LegacyID = "",
            LegacyCreateTime = null,
            LegacyUpdateTime = null,
            LegacyMeta = LegacyMeta is { Count: > 0 } ? LegacyMeta : null,
        };
}
