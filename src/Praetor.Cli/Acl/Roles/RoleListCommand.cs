using Praetor.Cli.Running;

namespace Praetor.Cli.Acl.Roles;

/// <summary>Lists roles: <c>acl role list</c>.</summary>
internal sealed class RoleListCommand : AclCommand
{
    private readonly FormatFlags _format;

    public RoleListCommand() => _format = new(Flags);

    protected override string Usage => "praetor acl role list [options]";

    protected override string Description =>
        """
            Lists roles.

                $ praetor acl role list
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var roles = await call
            .Api.Roles.ListAsync(Reading, cancellationToken)
            .OrFailAsync("Failed to retrieve the role list");
        return _format.ShowAll(roles, RoleText.FormatListItem);
    }
}
