using System.Text.Json.Nodes;
using Praetor.Cli.Running;

namespace Praetor.Cli.Acl.Templates;

/// <summary>Lists the templates: <c>acl templated-policy list</c>.</summary>
internal sealed class TemplatedPolicyListCommand : AclCommand
{
    private readonly FormatFlags _format;

    public TemplatedPolicyListCommand() => _format = new(Flags, metaHelp: null);

    protected override string Usage => "praetor acl templated-policy list [options]";

    protected override string Description =>
        """
            Lists the templated policies.

                $ praetor acl templated-policy list
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var templates = await call
            .Api.ListTemplatesAsync(cancellationToken)
            .OrFailAsync("Failed to retrieve the templated policies list");
        var byName = templates.Select(static template => new KeyValuePair<string, JsonNode?>(
            template.TemplateName,
            AclJson.From(template)
        ));
        return _format.IsJson
            ? AclJson.Text(new JsonObject(byName))
            : string.Concat(templates.Select(static template => template.TemplateName + "\n"));
    }
}
