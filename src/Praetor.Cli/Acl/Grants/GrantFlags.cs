using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Grants;

/// <summary>The flags for policies, roles and identities. Each may be repeated.</summary>
/// <param name="prefix">Empty, or <c>append-</c>.</param>
internal sealed class GrantFlags(GoFlagSet flags, bool hasRoles, string prefix = "")
{
    private readonly GoFlag<IReadOnlyList<string>> _policyIds = flags.AddList(
        prefix + "policy-id",
        "The ID of a policy to attach, or a unique prefix of that ID. May be repeated."
    );
    private readonly GoFlag<IReadOnlyList<string>> _policyNames = flags.AddList(
        prefix + "policy-name",
        "The name of a policy to attach. May be repeated."
    );
    private readonly GoFlag<IReadOnlyList<string>>? _roleIds = hasRoles
        ? flags.AddList(
            prefix + "role-id",
            "The ID of a role to attach, or a unique prefix of that ID. May be repeated."
        )
        : null;
    private readonly GoFlag<IReadOnlyList<string>>? _roleNames = hasRoles
        ? flags.AddList(prefix + "role-name", "The name of a role to attach. May be repeated.")
        : null;
    private readonly GoFlag<IReadOnlyList<string>> _services = flags.AddList(
        prefix + "service-identity",
        "Grants the permissions that a service in the mesh needs. Write NAME or NAME:DC1,DC2. May be repeated."
    );
    private readonly GoFlag<IReadOnlyList<string>> _nodes = flags.AddList(
        prefix + "node-identity",
        "Grants the permissions that an agent needs. Write NODE:DATACENTER. May be repeated."
    );

    public async Task<GrantSet> ReadAsync(AclCall call, CancellationToken cancellationToken) =>
        new()
        {
            Services = [.. _services.Value.Select(text => ParseServiceIdentity(text, call))],
            Nodes = [.. _nodes.Value.Select(ParseNodeIdentity)],
            Policies = await LinksAsync(
                _policyNames.Value,
                id => call.PolicyIdAsync(id, cancellationToken).OrFailAsync($"Error resolving policy ID {id}"),
                _policyIds.Value
            ),
            Roles = await LinksAsync(
                _roleNames?.Value ?? [],
                id => call.RoleIdAsync(id, cancellationToken).OrFailAsync($"Error resolving role ID {id}"),
                _roleIds?.Value ?? []
            ),
        };

    private static AclServiceIdentity ParseServiceIdentity(string text, AclCall call)
    {
        var parts = text.Split(':');
        if (parts is [_, ""])
        {
            call.Context.Error.WriteLine(
                $"WARNING: The service identity {GoQuote.Quote(text)} is valid in no datacenter. Remove the colon to make it valid in all datacenters."
            );
        }

        return parts switch
        {
            [var name] => new() { ServiceName = name },
            [var name, var datacenters] => new() { ServiceName = name, Datacenters = datacenters.Split(',') },
            _ => throw new CommandException($"Malformed -service-identity argument: {GoQuote.Quote(text)}"),
        };
    }

    private static AclNodeIdentity ParseNodeIdentity(string text) =>
        text.Split(':') is [var name, var datacenter]
            ? new() { NodeName = name, Datacenter = datacenter }
            : throw new CommandException($"Malformed -node-identity argument: {GoQuote.Quote(text)}");

    private static async Task<IReadOnlyList<AclLink>> LinksAsync(
        IReadOnlyList<string> names,
        Func<string, Task<string>> complete,
        IReadOnlyList<string> idPrefixes
    )
    {
        var links = names.Select(static name => new AclLink { Name = name }).ToList();
        foreach (var id in idPrefixes)
        {
            links.Add(new AclLink { ID = await complete(id) });
        }

        return links;
    }
}
