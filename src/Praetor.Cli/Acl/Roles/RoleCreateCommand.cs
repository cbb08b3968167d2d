using Praetor.Cli.Acl.Grants;
using Praetor.Cli.Acl.Templates;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Roles;

/// <summary>Creates a role: <c>acl role create</c>.</summary>
internal sealed class RoleCreateCommand : AclCommand
{
    private readonly GoFlag<string> _name;
    private readonly GoFlag<string> _description;
    private readonly GrantFlags _grants;
    private readonly TemplateFlags _templates;
    private readonly FormatFlags _format;

    public RoleCreateCommand()
    {
        _name = Flags.AddString("name", "", "The name of the role.");
        _description = Flags.AddString("description", "", "A description of the role.");
        _grants = new(Flags, hasRoles: false);
        _templates = new(Flags);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl role create [options] -name NAME";

    protected override string Description =>
        """
            Creates an ACL role. A role needs at least one policy, identity or templated
            policy.

                $ praetor acl role create -name deploy -policy-name app
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        // "require" is Consul's text.
        var name = Required(_name, $"Missing require '-name' flag\n{Help}");
        var templated = await _templates.ReadAsync(call, cancellationToken);
        var grants = (await _grants.ReadAsync(call, cancellationToken)) with { Templated = templated };
        if (grants.IsEmpty)
        {
            throw new CommandException(
                "Cannot create a role without specifying -policy-name, -policy-id, "
                    + "-service-identity, or -node-identity at least once"
            );
        }

        var role = grants.GivenTo(new AclRole { Name = name, Description = _description.Value });
        var created = await call
            .Api.Roles.CreateAsync(role, cancellationToken)
            .OrFailAsync("Failed to create new role");
        return _format.Show(created, RoleText.Format);
    }
}
