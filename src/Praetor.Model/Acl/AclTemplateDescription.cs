using Praetor.Foundation.Wire;

namespace Praetor.Model.Acl;

/// <summary>A built-in template of policies, as the HTTP API describes it.</summary>
[JsonRecord]
public sealed partial record AclTemplateDescription
{
    /// <inheritdoc cref="AclTemplatedPolicy.TemplateName"/>
    public string TemplateName { get; init; } = "";

    /// <summary>
    /// The JSON Schema of the template's variables. The schema is empty if the template has no variables.
    /// </summary>
    public string Schema { get; init; } = "";

    /// <summary>The ACL rules, with placeholders for the variables.</summary>
    public string Template { get; init; } = "";

    /// <summary>Explains what the template is for.</summary>
    public string Description { get; init; } = "";
}
