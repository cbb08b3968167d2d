using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>
/// A reference to a policy or role. A request may give only the name, but the stored link is resolved by ID.
/// </summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLTokenPolicyLink")]
public sealed partial record AclLink
{
    /// <summary>The ID of the policy or role.</summary>
    public string ID { get; init; } = "";

    /// <summary>The name of the policy or role. A request can give the name instead of the ID.</summary>
    public string Name { get; init; } = "";
}
