using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.BindingRules;

/// <summary>Creates a binding rule: <c>acl binding-rule create</c>.</summary>
internal sealed class BindingRuleCreateCommand : AclCommand
{
    private readonly GoFlag<string> _method;
    private readonly BindingRuleFlags _members;
    private readonly FormatFlags _format;

    public BindingRuleCreateCommand()
    {
        _method = Flags.AddString("method", "", "The auth method that the rule belongs to.");
        _members = new(Flags);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl binding-rule create [options] -method NAME -bind-name NAME";

    protected override string Description =>
        """
            Creates a binding rule. A binding rule selects logins of an auth method, and
            determines the permissions of their tokens.

                $ praetor acl binding-rule create -method ci -bind-type role -bind-name deploy
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var rule = _members.Apply(
            new()
            {
                AuthMethod = Required(_method),
                BindType = Required(_members.BindType),
                BindName = Required(_members.BindName),
            }
        );
        var created = await call
            .Api.BindingRules.CreateAsync(rule, cancellationToken)
            .OrFailAsync("Failed to create new binding rule");
        return _format.Show(created, BindingRuleText.Format);
    }
}
