using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>The permissions that an instance of a service and its sidecar need.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLServiceIdentity")]
public sealed partial record AclServiceIdentity
{
    /// <summary>The name of the service that uses the token.</summary>
    public string ServiceName { get; init; } = "";

    /// <inheritdoc cref="AclPolicy.Datacenters"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Datacenters { get; init; }
}
