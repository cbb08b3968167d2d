using Praetor.Cli.Running;
using Praetor.Foundation.Text;

namespace Praetor.Cli.Acl.Roles;

/// <summary>Shows a role: <c>acl role read</c>.</summary>
internal sealed class RoleReadCommand : AclCommand
{
    private readonly IdOrNameFlags _which;
    private readonly FormatFlags _format;

    public RoleReadCommand()
    {
        _which = new(Flags);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl role read [options] -id ID|-name NAME";

    protected override string Description =>
        """
            Shows a role.

                $ praetor acl role read -name deploy
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var key = _which.IsByName ? _which.Name.Value : await _which.RoleIdAsync(call, cancellationToken);
        var request = _which.IsByName
            ? call.Api.Roles.FindByNameAsync(key, Reading, cancellationToken)
            : call.Api.Roles.FindAsync(key, Reading, cancellationToken);
        var role =
            await request.OrFailAsync($"Error reading role {GoQuote.Quote(key)}")
            ?? throw new CommandException(
                $"Role not found with {(_which.IsByName ? "name" : "ID")} {GoQuote.Quote(key)}"
            );
        return _format.Show(role, RoleText.Format);
    }
}
