using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>Reads one auth method.</summary>
[WireRecord]
public sealed partial record AclAuthMethodReadRequest : AclQuery
{
    public string AuthMethodName { get; init; } = "";
}

/// <summary>The reply of <c>ACL.AuthMethodRead</c>.</summary>
[WireRecord]
public sealed partial record AclAuthMethodReply : QueryMeta
{
    public AclAuthMethod? AuthMethod { get; init; }
}

/// <summary>Creates or changes an auth method.</summary>
[WireRecord]
public sealed partial record AclAuthMethodSetRequest : AclWrite
{
    public AclAuthMethod AuthMethod { get; init; } = AclAuthMethod.Empty;
}

/// <summary>Deletes an auth method with its binding rules and tokens.</summary>
[WireRecord]
public sealed partial record AclAuthMethodDeleteRequest : AclWrite
{
    public string AuthMethodName { get; init; } = "";
}

/// <summary>The reply of <c>ACL.AuthMethodList</c>.</summary>
[WireRecord]
public sealed partial record AclAuthMethodListReply : QueryMeta
{
    public IReadOnlyList<AclAuthMethodStub>? AuthMethods { get; init; }
}
