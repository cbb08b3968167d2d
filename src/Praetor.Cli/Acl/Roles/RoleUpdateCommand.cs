using Praetor.Cli.Acl.Grants;
using Praetor.Cli.Acl.Templates;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Roles;

/// <summary>Changes a role: <c>acl role update</c>.</summary>
internal sealed class RoleUpdateCommand : AclCommand
{
    private readonly IdOrNameFlags _which;
    private readonly GoFlag<string> _description;
    private readonly GrantFlags _grants;
    private readonly TemplateUpdateFlags _templates;
    private readonly GoFlag<bool> _noMerge;
    private readonly FormatFlags _format;

    public RoleUpdateCommand()
    {
        _which = new(Flags);
        _description = Flags.AddString("description", "", "A description of the role.");
        _grants = new(Flags, hasRoles: false);
        _templates = new(Flags);
        _noMerge = Flags.AddBool("no-merge", false, "Clears every field that you do not set with a flag.");
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl role update [options] -id ID";

    protected override string Description =>
        """
            Updates an ACL role. The policies and identities that you pass are added to
            the existing ones. To rename the role, pass -name.

                $ praetor acl role update -id 57147d87 -service-identity web
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        Required(_which.Id, "Cannot update a role without specifying the -id parameter");
        var id = await _which.RoleIdAsync(call, cancellationToken);
        var stored =
            await call
                .Api.Roles.FindAsync(id, new(), cancellationToken)
                .OrFailAsync("Error when retrieving current role")
            ?? throw new CommandException($"Role not found with ID {GoQuote.Quote(id)}");
        var kept = _noMerge.Value ? new AclRole { ID = id } : stored;
        var grants = GrantSet.From(kept).With(await _grants.ReadAsync(call, cancellationToken));
        grants = await _templates.ApplyAsync(call, grants, cancellationToken);
        var role = grants.GivenTo(kept) with
        {
            Name = ValueOr(_which.Name, kept.Name),
            Description = ValueOr(_description, kept.Description),
        };
        var updated = await call
            .Api.Roles.UpdateAsync(id, role, cancellationToken)
            .OrFailAsync($"Error updating role {GoQuote.Quote(id)}");
        return _format.Show(updated, RoleText.Format);
    }
}
