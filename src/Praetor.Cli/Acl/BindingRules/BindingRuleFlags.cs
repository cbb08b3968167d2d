using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>The flags for the editable fields of a binding rule.</summary>
internal sealed class BindingRuleFlags(GoFlagSet flags)
{
    private readonly GoFlag<string> _description = flags.AddString(
        "description",
        "",
        "A description of the binding rule."
    );
    private readonly GoFlag<string> _selector = flags.AddString(
        "selector",
        "",
        "The filter expression that a login must match. By default, every login matches."
    );
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _variables = flags.AddMap(
        "bind-vars",
        "The variable of a templated policy, such as name=${value.team}."
    );

    public GoFlag<string> BindType { get; } =
        flags.AddString(
            "bind-type",
            "service",
            "What the rule attaches to the token: service, node, role, policy or templated-policy."
        );

    public GoFlag<string> BindName { get; } =
        flags.AddString(
            "bind-name",
            "",
            "The name of the service, node, role or policy to attach. The name can contain values from the "
                + "login, such as ${value.team}."
        );

    public AclBindingRule Apply(AclBindingRule rule) =>
        rule with
        {
            Description = _description.IsSet ? _description.Value : rule.Description,
            Selector = _selector.IsSet ? _selector.Value : rule.Selector,
            BindType = BindType.IsSet || rule.BindType.Length == 0 ? BindType.Value : rule.BindType,
            BindName = BindName.IsSet ? BindName.Value : rule.BindName,
            BindVars = _variables.Value.ToList() switch
            {
                [] => BindType.IsSet && BindType.Value != rule.BindType ? null : rule.BindVars,
                [("name" or "Name", var name)] => new() { Name = name },
                _ => throw new CommandException("Malformed -bind-vars argument: expected name=VALUE"),
            },
        };
}
