using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>The members of a binding rule that can be changed.</summary>
internal sealed class BindingRuleFlags(GoFlagSet flags)
{
    private readonly GoFlag<string> _description = flags.AddString("description", "", "What the rule is for.");
    private readonly GoFlag<string> _selector = flags.AddString(
        "selector",
        "",
        "The expression that a login must match. Without one, every login matches."
    );
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _variables = flags.AddMap(
        "bind-vars",
        "The variable of a templated policy, such as name=${value.team}."
    );

    public GoFlag<string> BindType { get; } =
        flags.AddString(
            "bind-type",
            "service",
            "What the token gets: service, node, role, policy or templated-policy."
        );

    public GoFlag<string> BindName { get; } =
        flags.AddString(
            "bind-name",
            "",
            "The name of what the token gets. May contain values of the login, such as ${value.team}."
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
