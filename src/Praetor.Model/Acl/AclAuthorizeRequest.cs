using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>Checks which of several permissions the caller's token has.</summary>
[WireRecord]
public sealed partial record AclAuthorizeRequest : AclQuery
{
    public IReadOnlyList<AclAuthorizationRequest>? Requests { get; init; }
}

/// <summary>One permission to check.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLAuthorizationRequest")]
public sealed partial record AclAuthorizationRequest
{
    public string Resource { get; init; } = "";

    /// <summary>The name of the key, service or other resource.</summary>
    [JsonField(OmitEmpty = true)]
    public string Segment { get; init; } = "";

    public string Access { get; init; } = "";
}

/// <summary>One permission, and whether the token has it.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLAuthorizationResponse")]
public sealed partial record AclAuthorization
{
    public string Resource { get; init; } = "";

    [JsonField(OmitEmpty = true)]
    public string Segment { get; init; } = "";

    public string Access { get; init; } = "";

    public bool Allow { get; init; }
}
