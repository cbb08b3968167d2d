using Praetor.Cli.Acl.Grants;
using Praetor.Cli.Acl.Templates;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;

namespace Praetor.Cli.Acl.Tokens;

/// <summary>Changes a token: <c>acl token update</c>.</summary>
internal sealed class TokenUpdateCommand : AclCommand
{
    private readonly AccessorFlags _accessor;
    private readonly GoFlag<string> _description;
    private readonly GrantFlags _given;
    private readonly GrantFlags _appended;
    private readonly TemplateUpdateFlags _templates;
    private readonly MergeFlag _policies;
    private readonly MergeFlag _roles;
    private readonly MergeFlag _services;
    private readonly MergeFlag _nodes;
    private readonly FormatFlags _format;

    public TokenUpdateCommand()
    {
        _accessor = new(Flags);
        _description = Flags.AddString("description", "", "A description of the token.");
        _given = new(Flags, hasRoles: true);
        _appended = new(Flags, hasRoles: true, "append-");
        _templates = new(Flags);
        _policies = new(Flags, "merge-policies", ["policy-name", "policy-id"]);
        _roles = new(Flags, "merge-roles", ["role-name", "role-id"]);
        _services = new(Flags, "merge-service-identities", ["service-identity"], isOfIdentities: true);
        _nodes = new(Flags, "merge-node-identities", ["node-identity"], isOfIdentities: true);
        _format = new(Flags);
    }

    protected override string Usage => "praetor acl token update [options] -accessor-id ID";

    protected override string Description =>
        """
            Updates an ACL token. A flag such as -policy-name replaces the token's list of
            policies. A flag such as -append-policy-name adds to that list. If you pass no
            flag for policies or roles, the token keeps them.

            By default, an update removes the token's existing service and node
            identities. To keep the service identities, pass -append-service-identity or
            -merge-service-identities. To keep the node identities, pass
            -append-node-identity or -merge-node-identities.

                $ praetor acl token update -accessor-id 986193b5 -append-policy-name app
            """;

    protected override async Task<string> RunAsync(AclCall call, CancellationToken cancellationToken)
    {
        var id = await _accessor.ReadAsync(call, AccessorFlags.MissingForUpdate, cancellationToken);
        var stored = await call
            .Api.Tokens.ReadAsync(id, new(), cancellationToken)
            .OrFailAsync("Error when retrieving current token");
        var grants = Kept(call, GrantSet.From(stored))
            .With(await _given.ReadAsync(call, cancellationToken))
            .With(await _appended.ReadAsync(call, cancellationToken));
        grants = await _templates.ApplyAsync(call, grants, cancellationToken);
        var token = grants.GivenTo(stored) with { Description = ValueOr(_description, stored.Description) };
        var updated = await call
            .Api.Tokens.UpdateAsync(id, token, cancellationToken)
            .OrFailAsync($"Failed to update token {id}");
        return _format.Show(updated, TokenText.Format);
    }

    private GrantSet Kept(AclCall call, GrantSet stored) =>
        stored with
        {
            Policies = _policies.Kept(call, stored.Policies),
            Roles = _roles.Kept(call, stored.Roles),
            Services = _services.Kept(call, stored.Services),
            Nodes = _nodes.Kept(call, stored.Nodes),
        };
}
