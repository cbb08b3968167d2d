using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>Lists binding rules: <c>acl binding-rule list</c>.</summary>
internal sealed class BindingRuleListCommand : AclCommand
{
    private readonly GoFlag<string> _method;
    private readonly FormatFlags _format;

    public BindingRuleListCommand()
    {
        _method = Flags.AddString("method", "", "Lists only the rules of this auth method.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl binding-rule list [options]";

    protected override string Description =>
        """
            Lists binding rules.

                $ praetor acl binding-rule list -method ci
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var rules = await call
            .Api.BindingRules.ListAsync(_method.Value, Reading, cancellationToken)
            .OrFailAsync("Failed to retrieve the binding rule list");
        return _format.ShowAll(rules, BindingRuleText.FormatListItem);
    }
}
