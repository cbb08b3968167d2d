using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>Changes a binding rule: <c>acl binding-rule update</c>.</summary>
internal sealed class BindingRuleUpdateCommand : AclCommand
{
    private readonly GoFlag<string> _id;
    private readonly BindingRuleFlags _members;
    private readonly GoFlag<bool> _noMerge;
    private readonly FormatFlags _format;

    public BindingRuleUpdateCommand()
    {
        _id = Flags.AddString("id", "", "The ID of the rule, or a unique prefix of it.");
        _members = new(Flags);
        _noMerge = Flags.AddBool("no-merge", false, "Clears every field that you do not set with a flag.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl binding-rule update [options] -id ID";

    protected override string Description =>
        """
            Updates a binding rule. Fields that you do not set with a flag keep their
            values.

                $ praetor acl binding-rule update -id 43cb72df -selector 'value.team == web'
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var prefix = Required(_id, "Cannot update a binding rule without specifying the -id parameter");
        var id = await call.BindingRuleIdAsync(prefix, cancellationToken)
            .OrFailAsync("Error determining binding rule ID");
        var stored =
            await call
                .Api.BindingRules.FindAsync(id, new(), cancellationToken)
                .OrFailAsync("Error when retrieving current binding rule")
            ?? throw new CommandException($"Binding rule not found with ID {GoQuote.Quote(id)}");
        var kept = _noMerge.Value
            ? new AclBindingRule
            {
                ID = id,
                AuthMethod = stored.AuthMethod,
                BindName = Required(_members.BindName),
            }
            : stored;
        var updated = await call
            .Api.BindingRules.UpdateAsync(id, _members.Apply(kept), cancellationToken)
            .OrFailAsync($"Error updating binding rule {GoQuote.Quote(id)}");
        return _format.Show(updated, BindingRuleText.Format);
    }
}
