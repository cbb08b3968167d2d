using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>The permissions of a built-in template, filled in with variables (Consul 1.17).</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLTemplatedPolicy")]
public sealed partial record AclTemplatedPolicy
{
    /// <summary>The ID of the built-in template. The servers set this field.</summary>
    [JsonField(OmitEmpty = true)]
    public string TemplateID { get; init; } = "";

    /// <summary>The name of the built-in template, for example <c>builtin/service</c>.</summary>
    public string TemplateName { get; init; } = "";

    /// <summary>The values that are inserted into the template.</summary>
    [JsonField(OmitEmpty = true)]
    public AclTemplateVariables? TemplateVariables { get; init; }

    /// <inheritdoc cref="AclPolicy.Datacenters"/>
    [JsonField(OmitEmpty = true)]
    public IReadOnlyList<string>? Datacenters { get; init; }
}

/// <summary>The variables of a templated policy.</summary>
[WireRecord]
[JsonRecord(GoType = "structs.ACLTemplatedPolicyVariables")]
public sealed partial record AclTemplateVariables
{
    /// <summary>The name of the service, node or gateway that the rules are for.</summary>
    [JsonField(OmitEmpty = true, Spelling = "name")]
    public string Name { get; init; } = "";
}
