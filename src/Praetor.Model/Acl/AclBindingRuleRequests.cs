using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Acl;

/// <summary>Reads one binding rule.</summary>
[WireRecord]
public sealed partial record AclBindingRuleReadRequest : AclQuery
{
    public string BindingRuleID { get; init; } = "";
}

/// <summary>The reply of <c>ACL.BindingRuleRead</c>.</summary>
[WireRecord]
public sealed partial record AclBindingRuleReply : QueryMeta
{
    public AclBindingRule? BindingRule { get; init; }
}

/// <summary>Changes a binding rule, or creates one if it has no ID.</summary>
[WireRecord]
public sealed partial record AclBindingRuleSetRequest : AclWrite
{
    public AclBindingRule BindingRule { get; init; } = AclBindingRule.Empty;
}

/// <summary>Deletes a binding rule.</summary>
[WireRecord]
public sealed partial record AclBindingRuleDeleteRequest : AclWrite
{
    public string BindingRuleID { get; init; } = "";
}

/// <summary>Lists binding rules: all, or those of one auth method.</summary>
[WireRecord]
public sealed partial record AclBindingRuleListRequest : AclQuery
{
    public string AuthMethod { get; init; } = "";
}

/// <summary>The reply of <c>ACL.BindingRuleList</c>.</summary>
[WireRecord]
public sealed partial record AclBindingRuleListReply : QueryMeta
{
    public IReadOnlyList<AclBindingRule>? BindingRules { get; init; }
}
