using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>The permission of a new token of a team. Set either <c>Role</c> or <c>Service</c>.</summary>
/// <remarks>
/// This record must never get a field for an ID or a whole description. Join tokens, agent tokens and gateway tokens
/// are recognized by those.
/// </remarks>
[WireRecord]
[JsonRecord]
public sealed partial record TeamGrant
{
    /// <summary>The team's role that the token gets, which is <c>reader</c> or <c>member</c>.</summary>
    public string Role { get; init; } = "";

    /// <summary>With <c>Role</c>: the person or program that uses the token. The name appears in the description.</summary>
    public string Name { get; init; } = "";

    /// <summary>The name of the team's service whose service identity the token gets.</summary>
    public string Service { get; init; } = "";

    /// <summary>With <c>Service</c>: the ID of the instance. The default is the service's name.</summary>
    public string ServiceID { get; init; } = "";

    /// <summary>With <c>Service</c>: the name of the instance's node. The token also works on other nodes.</summary>
    public string Node { get; init; } = "";

    /// <summary>With <c>Service</c>: whether to create a second token for an instance that has one.</summary>
    public bool Rotate { get; init; }

    /// <summary>The lifetime of the token, for example <c>1h</c>. Without this field, the token does not expire.</summary>
    [FieldName("ExpirationTTL")]
    [JsonField(OmitEmpty = true, Duration = DurationForm.NumberReadsText)]
    public GoDuration ExpirationTtl { get; init; }
}

/// <summary>An ACL token that belongs to a team.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record TeamToken
{
    /// <inheritdoc cref="AclToken.AccessorID"/>
    public string AccessorID { get; init; } = "";

    /// <summary>The secret that a client sends to use the token. A list never has this field.</summary>
    [JsonField(OmitEmpty = true)]
    public string SecretID { get; init; } = "";

    /// <summary>What the token is for. If a team has issued the token, the description also names the issuer.</summary>
    public string Description { get; init; } = "";

    /// <summary>The token's role in the team, which is <c>reader</c> or <c>member</c>.</summary>
    [JsonField(OmitEmpty = true)]
    public string Role { get; init; } = "";

    /// <summary>The service whose identity the token has.</summary>
    [JsonField(OmitEmpty = true)]
    public string Service { get; init; } = "";

    /// <inheritdoc cref="AclToken.CreateTime"/>
    public GoTime CreateTime { get; init; } = GoTime.Zero;

    /// <inheritdoc cref="AclToken.ExpirationTime"/>
    [JsonField(OmitEmpty = true)]
    public GoTime? ExpirationTime { get; init; }

    /// <summary>Whether the request has created nothing, because the instance had this token already.</summary>
    [JsonField(OmitEmpty = true)]
    public bool Existed { get; init; }

    /// <summary>The accessor ID of the instance's older token, while the instance has two.</summary>
    [JsonField(OmitEmpty = true)]
    public string OlderAccessorID { get; init; } = "";

    /// <summary>The accessor only, so that the secret cannot reach a log.</summary>
    public override string ToString() => AccessorID;
}

[WireRecord]
public sealed partial record TeamTokenCreateRequest : AclWrite
{
    public string Team { get; init; } = "";

    public TeamGrant Grant { get; init; } = TeamGrant.Empty;

    /// <summary>The datacenter of the instance. <c>Datacenter</c> changes on the way to the primary datacenter.</summary>
    public string InstanceDatacenter { get; init; } = "";
}

[WireRecord]
public sealed partial record TeamTokenDeleteRequest : AclWrite
{
    public string Team { get; init; } = "";

    public string AccessorID { get; init; } = "";
}

[WireRecord]
public sealed partial record TeamTokenListRequest : AclQuery
{
    public string Team { get; init; } = "";
}

[WireRecord]
public sealed partial record TeamTokenListReply : QueryMeta
{
    public IReadOnlyList<TeamToken>? Tokens { get; init; }
}
