using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>The permissions that the agent of a node needs.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLNodeIdentity")]
public sealed partial record AclNodeIdentity
{
    /// <summary>The name of the node whose agent uses the token.</summary>
    public string NodeName { get; init; } = "";

    /// <summary>The only datacenter in which the identity is valid.</summary>
    public string Datacenter { get; init; } = "";
}
