using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>A way to exchange the credential of another system for a token.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLAuthMethod", DecodesItself = true)]
public sealed partial record AclAuthMethod : IRaftIndexed
{
    /// <summary>The unique name of the auth method.</summary>
    public string Name { get; init; } = "";

    /// <summary>
    /// The type of the auth method, which is <c>jwt</c>, <c>oidc</c>, <c>kubernetes</c> or <c>aws-iam</c>.
    /// </summary>
    public string Type { get; init; } = "";

    /// <summary>The name that login pages show.</summary>
    [JsonField(OmitEmpty = true)]
    public string DisplayName { get; init; } = "";

    /// <summary>Your own description of the auth method.</summary>
    [JsonField(OmitEmpty = true)]
    public string Description { get; init; } = "";

    /// <summary>How long the ACL tokens from a login are valid. Zero means that the tokens do not expire.</summary>
    [FieldName("MaxTokenTTL")]
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration MaxTokenTtl { get; init; }

    /// <summary>
    /// Whether a login creates a <c>local</c> or a <c>global</c> ACL token. The default is <c>local</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string TokenLocality { get; init; } = "";

    /// <summary>
    /// Ignored. The leader logs a warning and does not store this field, because Praetor's ACL tokens have no names.
    /// </summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public string TokenNameFormat { get; init; } = "";

    /// <summary>
    /// The settings of the auth method. The keys depend on <c>Type</c>. For example, a <c>jwt</c> auth method has
    /// <c>JWKSURL</c>, <c>BoundIssuer</c>, <c>BoundAudiences</c> and <c>ClaimMappings</c>.
    /// </summary>
    public IReadOnlyDictionary<string, object?>? Config { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}

/// <summary>An auth method in a list response, without its configuration.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLAuthMethodListStub")]
public sealed partial record AclAuthMethodStub
{
    /// <inheritdoc cref="AclAuthMethod.Name"/>
    public string Name { get; init; } = "";

    /// <inheritdoc cref="AclAuthMethod.Type"/>
    public string Type { get; init; } = "";

    /// <inheritdoc cref="AclAuthMethod.DisplayName"/>
    [JsonField(OmitEmpty = true)]
    public string DisplayName { get; init; } = "";

    /// <inheritdoc cref="AclAuthMethod.Description"/>
    [JsonField(OmitEmpty = true)]
    public string Description { get; init; } = "";

    /// <inheritdoc cref="AclAuthMethod.MaxTokenTtl"/>
    [FieldName("MaxTokenTTL")]
    [JsonField(OmitEmpty = true, Duration = DurationForm.Text)]
    public GoDuration MaxTokenTtl { get; init; }

    /// <inheritdoc cref="AclAuthMethod.TokenLocality"/>
    [JsonField(OmitEmpty = true)]
    public string TokenLocality { get; init; } = "";

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
