using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Templates;

/// <summary>Templated policies on the command line: one by its name and <c>-var</c>, or any number from a file.</summary>
internal sealed class TemplateFlags(
    GoFlagSet flags,
    (string Template, string File) names,
    GoFlag<IReadOnlyList<string>> variables
)
{
    private readonly GoFlag<IReadOnlyList<string>> _template = flags.AddList(
        names.Template,
        "A template, such as builtin/service. -var gives its variables."
    );
    private readonly GoFlag<IReadOnlyList<string>> _file = flags.AddList(
        names.File,
        "An HCL or JSON file with blocks such as TemplatedPolicy \"builtin/service\" { Name = \"web\" }."
    );

    public TemplateFlags(GoFlagSet flags)
        : this(flags, ("templated-policy", "templated-policy-file"), AddVariables(flags)) { }

    public static GoFlag<IReadOnlyList<string>> AddVariables(GoFlagSet flags) =>
        flags.AddList("var", "A variable of the template, such as name:web.");

    public async Task<IReadOnlyList<AclTemplatedPolicy>> ReadAsync(AclCall call, CancellationToken cancellationToken) =>
        (OnlyValueOf(_template) ?? "", OnlyValueOf(_file) ?? "") switch
        {
            ("", "") => [],
            (var name, "") =>
            [
                new()
                {
                    TemplateName = name,
                    TemplateVariables = OnlyValueOf(variables) is { } text ? VariableOf(text) : null,
                },
            ],
            ("", var file) => TemplateFile.Parse(
                await call.LoadAsync("@" + file, "Error loading templated policies", cancellationToken)
            ),
            _ => throw new CommandException($"Cannot combine -{_template.Name} with -{_file.Name}"),
        };

    /// <summary>The flags are lists only so that a second value is noticed and does not replace the first.</summary>
    private string? OnlyValueOf(GoFlag<IReadOnlyList<string>> flag) =>
        flag.Value.Distinct(StringComparer.Ordinal).ToList() switch
        {
            [] => null,
            [var value] => value,
            _ => throw new CommandException(
                $"Cannot repeat -{flag.Name}. One -{_file.Name} can hold several templated policies."
            ),
        };

    private static AclTemplateVariables VariableOf(string text) =>
        text.Split(':') is ["name" or "Name", var name]
            ? new() { Name = name }
            : throw new CommandException($"Malformed -var argument: {GoQuote.Quote(text)}, expected name:VALUE");
}
