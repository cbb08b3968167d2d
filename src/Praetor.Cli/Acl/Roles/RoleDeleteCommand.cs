using Praetor.Cli.Running;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.Roles;

/// <summary>Deletes a role: <c>acl role delete</c>.</summary>
internal sealed class RoleDeleteCommand : AclCommand
{
    private readonly IdOrNameFlags _which;

    public RoleDeleteCommand() => _which = new(Flags, "Must specify the -id or -name parameters");

    protected override string Usage => "praetor acl role delete [options] -id ID|-name NAME";

    protected override string Description =>
        """
            Deletes an ACL role. Tokens that use the role lose its permissions.

                $ praetor acl role delete -name deploy
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var id = await _which.RoleIdAsync(call, cancellationToken);
        await call.Api.Roles.DeleteAsync(id, cancellationToken).OrFailAsync($"Error deleting role {GoQuote.Quote(id)}");
        return $"Role {GoQuote.Quote(id)} deleted successfully";
    }
}
