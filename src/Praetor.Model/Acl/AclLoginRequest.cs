using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>Exchanges a credential for a token.</summary>
[WireRecord]
public sealed partial record AclLoginRequest : AclWrite
{
    public AclLoginParameters? Auth { get; init; }
}

/// <summary>The credential of a login.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLLoginParams")]
public sealed partial record AclLoginParameters
{
    /// <summary>The name of the auth method to log in with. This field is required.</summary>
    public string AuthMethod { get; init; } = "";

    /// <summary>
    /// The credential that the auth method verifies, for example a JSON Web Token. This field is required.
    /// </summary>
    public string BearerToken { get; init; } = "";

    /// <summary>Key/value pairs that are added to the description of the new ACL token.</summary>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyDictionary<string, string>? Meta { get; init; }
}

/// <summary>Deletes the caller's token, which a login created.</summary>
[WireRecord]
public sealed partial record AclLogoutRequest : AclWrite;
