using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>Reads one policy by ID or, without one, by name.</summary>
[WireRecord]
public sealed partial record AclPolicyReadRequest : AclQuery
{
    public string PolicyID { get; init; } = "";

    public string PolicyName { get; init; } = "";
}

/// <summary>The reply of <c>ACL.PolicyRead</c>.</summary>
[WireRecord]
public sealed partial record AclPolicyReply : QueryMeta
{
    public AclPolicy? Policy { get; init; }
}

/// <summary>Changes a policy, or creates one if it has no ID.</summary>
[WireRecord]
public sealed partial record AclPolicySetRequest : AclWrite
{
    public AclPolicy Policy { get; init; } = AclPolicy.Empty;
}

[WireRecord]
public sealed partial record AclPolicyDeleteRequest : AclWrite
{
    public string PolicyID { get; init; } = "";
}

/// <summary>The reply of <c>ACL.PolicyList</c>.</summary>
[WireRecord]
public sealed partial record AclPolicyListReply : QueryMeta
{
    public IReadOnlyList<AclPolicyStub>? Policies { get; init; }
}

[WireRecord]
public sealed partial record AclPolicyBatchRequest : AclQuery
{
    public IReadOnlyList<string>? PolicyIDs { get; init; }
}

/// <summary>The reply of <c>ACL.PolicyBatchRead</c> and <c>ACL.PolicyResolve</c>.</summary>
[WireRecord]
public sealed partial record AclPolicyBatchReply : QueryMeta
{
    public IReadOnlyList<AclPolicy>? Policies { get; init; }
}
