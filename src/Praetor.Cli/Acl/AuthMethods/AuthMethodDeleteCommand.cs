using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.AuthMethods;

/// <summary>Deletes an auth method: <c>acl auth-method delete</c>.</summary>
internal sealed class AuthMethodDeleteCommand : AclCommand
{
    private readonly GoFlag<string> _name;

    public AuthMethodDeleteCommand() => _name = Flags.AddString("name", "", "The name of the auth method.");

    protected override string Usage => "praetor acl auth-method delete [options] -name NAME";

    protected override string Description =>
        """
            Deletes an auth method, its binding rules, and all ACL tokens that were
            created by logging in with it.

                $ praetor acl auth-method delete -name ci
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var name = Required(_name, "Must specify the -name parameter");
        await call
            .Api.AuthMethods.DeleteAsync(name, cancellationToken)
            .OrFailAsync($"Error deleting auth method {GoQuote.Quote(name)}");
        return $"Auth method {GoQuote.Quote(name)} deleted successfully";
    }
}
