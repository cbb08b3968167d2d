using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Templates;

/// <summary>Shows a template: <c>acl templated-policy read</c>.</summary>
internal sealed class TemplatedPolicyReadCommand : AclCommand
{
    private readonly GoFlag<string> _name;
    private readonly FormatFlags _format;

    public TemplatedPolicyReadCommand()
    {
        _name = Flags.AddString("name", "", "The name of the template, such as builtin/service.");
        _format = new(Flags, "Shows the schema of the variables and the rules too.");
    }

    protected override string Usage => "praetor acl templated-policy read [options] -name NAME";

    protected override string Description =>
        """
            Shows a templated policy and its variables.

                $ praetor acl templated-policy read -name builtin/service
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var name = Required(_name, "Must specify the -name parameter");
        var template = await call
            .Api.ReadTemplateAsync(name, cancellationToken)
            .OrFailAsync($"Error reading templated policy {GoQuote.Quote(name)}");
        return _format.Show(template, FormatTemplate);
    }

    private static string FormatTemplate(AclTemplateDescription template, bool showsMeta)
    {
        var hasName = template.Schema.Length > 0;
        var block = new TextBlock(column: 17)
            .Add("Name", template.TemplateName)
            .Add("Description", template.Description)
            .Line(hasName ? "Input variables:\n\tName: String - Required" : "Input variables: None")
            .Line("Example usage:")
            .Line(
                $"\tconsul acl token create -templated-policy {template.TemplateName}"
                    + (hasName ? " -var name:api" : "")
            );
        var schema = hasName ? $"Schema:\n{template.Schema}\n" : "";
        return block + (showsMeta ? $"{schema}Raw Template:\n{template.Template}\n" : "");
    }
}
