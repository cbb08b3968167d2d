using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>Deletes a binding rule: <c>acl binding-rule delete</c>.</summary>
internal sealed class BindingRuleDeleteCommand : AclCommand
{
    private readonly GoFlag<string> _id;

    public BindingRuleDeleteCommand() =>
        _id = Flags.AddString("id", "", "The ID of the rule, or a unique prefix of it.");

    protected override string Usage => "praetor acl binding-rule delete [options] -id ID";

    protected override string Description =>
        """
            Deletes a binding rule. Tokens from earlier logins keep their permissions.

                $ praetor acl binding-rule delete -id 43cb72df
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var prefix = Required(_id, "Must specify the -id parameter");
        var id = await call.BindingRuleIdAsync(prefix, cancellationToken)
            .OrFailAsync("Error determining binding rule ID");
        await call
            .Api.BindingRules.DeleteAsync(id, cancellationToken)
            .OrFailAsync($"Error deleting binding rule {GoQuote.Quote(id)}");
        return $"Binding rule {GoQuote.Quote(id)} deleted successfully";
    }
}
