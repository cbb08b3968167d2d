using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>Reads one role by ID or, without one, by name.</summary>
[WireRecord]
public sealed partial record AclRoleReadRequest : AclQuery
{
    public string RoleID { get; init; } = "";

    public string RoleName { get; init; } = "";
}

/// <summary>The reply of <c>ACL.RoleRead</c>.</summary>
[WireRecord]
public sealed partial record AclRoleReply : QueryMeta
{
    public AclRole? Role { get; init; }
}

/// <summary>Changes a role, or creates one if it has no ID.</summary>
[WireRecord]
public sealed partial record AclRoleSetRequest : AclWrite
{
    public AclRole Role { get; init; } = AclRole.Empty;
}

[WireRecord]
public sealed partial record AclRoleDeleteRequest : AclWrite
{
    public string RoleID { get; init; } = "";
}

/// <summary>Lists roles: all, or those that link to the policy with an ID.</summary>
[WireRecord]
public sealed partial record AclRoleListRequest : AclQuery
{
    public string Policy { get; init; } = "";
}

[WireRecord]
public sealed partial record AclRoleBatchRequest : AclQuery
{
    public IReadOnlyList<string>? RoleIDs { get; init; }
}

/// <summary>The reply of <c>ACL.RoleList</c>, <c>ACL.RoleBatchRead</c> and <c>ACL.RoleResolve</c>.</summary>
[WireRecord]
public sealed partial record AclRoleListReply : QueryMeta
{
    public IReadOnlyList<AclRole>? Roles { get; init; }
}
