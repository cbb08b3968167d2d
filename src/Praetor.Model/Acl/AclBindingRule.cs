using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>Grants permissions to the tokens that logins with an auth method create.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLBindingRule")]
public sealed partial record AclBindingRule : IRaftIndexed
{
    /// <summary>The UUID of the binding rule. The servers set this field.</summary>
    public string ID { get; init; } = "";

    /// <summary>Your own description of the binding rule.</summary>
    public string Description { get; init; } = "";

    /// <summary>The name of the auth method whose logins the rule applies to.</summary>
    public string AuthMethod { get; init; } = "";

    /// <summary>A filter expression over the verified identity. An empty selector matches every login.</summary>
    public string Selector { get; init; } = "";

    /// <summary>
    /// What the new ACL token receives. The values are <c>service</c>, <c>node</c>, <c>role</c>, <c>policy</c> and
    /// <c>templated-policy</c>.
    /// </summary>
    public string BindType { get; init; } = "";

    /// <summary>
    /// The name of the service, node, role, policy or template. The name can contain values of the identity, for
    /// example <c>${value.name}</c>.
    /// </summary>
    public string BindName { get; init; } = "";

    /// <summary>The template's variables, if <c>BindType</c> is <c>templated-policy</c>.</summary>
    [WireField(OmitEmpty = true)]
    [JsonField(OmitEmpty = true)]
    public AclTemplateVariables? BindVars { get; init; }

    /// <summary>The Raft index at which the object was created.</summary>
    public ulong CreateIndex { get; init; }

    /// <summary>The Raft index at which the object was last changed.</summary>
    public ulong ModifyIndex { get; init; }
}
