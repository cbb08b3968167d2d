using Praetor.Cli.Running;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.Policies;

/// <summary>Deletes a policy: <c>acl policy delete</c>.</summary>
internal sealed class PolicyDeleteCommand : AclCommand
{
    private readonly IdOrNameFlags _which;

    public PolicyDeleteCommand() => _which = new(Flags);

    protected override string Usage => "praetor acl policy delete [options] -id ID|-name NAME";

    protected override string Description =>
        """
            Deletes an ACL policy. Tokens and roles that use the policy lose its rules.

                $ praetor acl policy delete -name app
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var id = await _which.PolicyIdAsync(call, cancellationToken);
        await call
            .Api.Policies.DeleteAsync(id, cancellationToken)
            .OrFailAsync($"Error deleting policy {GoQuote.Quote(id)}");
        return $"Policy {GoQuote.Quote(id)} deleted successfully";
    }
}
