using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Templates;

/// <summary>
/// Templated policies on the command line: one by its name and <c>-var</c>, or any number from a file.
/// </summary>
internal sealed class TemplateFlags(
    GoFlagSet flags,
    (string Template, string File) names,
    GoFlag<IReadOnlyList<string>> variables
)
{
    private readonly GoFlag<IReadOnlyList<string>> _template = flags.AddList(
        names.Template,
        "The name of a templated policy, such as builtin/service. Set its variables with -var."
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
        (TakeLastValue(_template, call) ?? "", TakeLastValue(_file, call) ?? "") switch
        {
            ("", "") => [],
            (var name, "") =>
            [
                new()
                {
                    TemplateName = name,
                    TemplateVariables = TakeLastValue(variables, call) is { } text ? ParseVariable(text) : null,
                },
            ],
            ("", var file) => TemplateFile.Parse(
                await call.LoadAsync("@" + file, "Error loading templated policies", cancellationToken)
            ),
            _ => throw new CommandException($"Cannot combine -{_template.Name} with -{_file.Name}"),
        };

    /// <summary>
    /// As in Consul, the last value counts. The flags are lists only so that an earlier, different value causes a
    /// warning.
    /// </summary>
    private string? TakeLastValue(GoFlag<IReadOnlyList<string>> flag, AclCall call)
    {
        if (flag.Value.Distinct(StringComparer.Ordinal).Count() > 1)
        {
            call.Context.Error.WriteLine(
                $"WARNING: Only the last -{flag.Name} is used. To give several templated policies, use -{_file.Name}."
            );
        }

        return flag.Value is [.., var last] ? last : null;
    }

    private static AclTemplateVariables ParseVariable(string text) =>
        text.Split(':') is ["name" or "Name", var name]
            ? new() { Name = name }
            : throw new CommandException($"Malformed -var argument: {GoQuote.Quote(text)}, expected name:VALUE");
}
