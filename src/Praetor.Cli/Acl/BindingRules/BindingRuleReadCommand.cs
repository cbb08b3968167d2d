using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>Shows a binding rule: <c>acl binding-rule read</c>.</summary>
internal sealed class BindingRuleReadCommand : AclCommand
{
    private readonly GoFlag<string> _id;
    private readonly FormatFlags _format;

    public BindingRuleReadCommand()
    {
        _id = Flags.AddString("id", "", "The ID of the rule, or a unique prefix of it.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl binding-rule read [options] -id ID";

    protected override string Description =>
        """
            Shows a binding rule.

                $ praetor acl binding-rule read -id 43cb72df
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var prefix = Required(_id, "Must specify the -id parameter");
        var id = await call.BindingRuleIdAsync(prefix, cancellationToken)
            .OrFailAsync("Error determining binding rule ID");
        var rule =
            await call
                .Api.BindingRules.FindAsync(id, Reading, cancellationToken)
                .OrFailAsync($"Error reading binding rule {GoQuote.Quote(id)}")
            ?? throw new CommandException($"Binding rule not found with ID {GoQuote.Quote(id)}");
        return _format.Show(rule, BindingRuleText.Format);
    }
}
