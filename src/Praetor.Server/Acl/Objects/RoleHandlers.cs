using Praetor.Acl.Rules;
using Praetor.Foundation.Ids;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// Reads and writes of roles. All writes go to the primary datacenter, from which the others replicate.
/// </summary>
internal sealed class RoleHandlers(Proposals proposals, BlockingQuery queries, StateStore store, IIdSource ids)
{
    public void AddTo(AclMethodTable table)
    {
        table.Add(AclMethods.RoleRead, ServedBy.Leader, ReadAsync);
        table.Add(AclMethods.RoleBatchRead, ServedBy.Leader, BatchReadAsync);
        table.Add(AclMethods.RoleList, ServedBy.Leader, ListAsync);
        table.Add(
            AclMethods.RoleSet,
            ServedBy.Leader,
            table.Serialize<AclRoleSetRequest, AclRole>(SetAsync),
            inPrimary: static _ => true
        );
        table.Add(
            AclMethods.RoleDelete,
            ServedBy.Leader,
            table.Serialize<AclRoleDeleteRequest, string>(DeleteAsync),
            inPrimary: static _ => true
        );
    }

    private ValueTask<RpcResult<AclRoleReply>> ReadAsync(
        AclRoleReadRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclRoleReply>(
            request,
            caller,
            request.RoleID.Length > 0 ? UuidText.ValidateLookup(request.RoleID, "acl role") : null,
            (view, watch, _) =>
            {
                var role =
                    request.RoleID.Length > 0
                        ? view.AclRoleById(request.RoleID, watch)
                        : view.AclRoleByName(request.RoleName, watch);
                return new AclRoleReply { Index = view.AclRolesIndex, Role = role?.WithCurrentLinks(view) };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<AclRoleListReply>> BatchReadAsync(
        AclRoleBatchRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclRoleListReply>(
            request,
            caller,
            fault: null,
            (view, watch, _) =>
                new AclRoleListReply
                {
                    Index = view.AclRolesIndex,
                    Roles = AclSteps.Existing(
                        request.RoleIDs,
                        id => view.AclRoleById(id, watch)?.WithCurrentLinks(view)
                    ),
                },
            cancellationToken
        );

    /// <summary>Lists all roles sorted by name, or the roles of one policy sorted by ID, as Consul does.</summary>
    private ValueTask<RpcResult<AclRoleListReply>> ListAsync(
        AclRoleListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclRoleListReply>(
            request,
            caller,
            request.Policy.Length > 0 ? UuidText.ValidateLookup(request.Policy, "acl role") : null,
            (view, watch, _) =>
            {
                IEnumerable<AclRole> roles = view.AclRoles(watch);
                if (request.Policy.Length > 0)
                {
                    roles = roles
                        .Where(role => AclLinks.Has(role.Policies, request.Policy))
                        .OrderBy(role => role.ID, StringComparer.Ordinal);
                }

                return new AclRoleListReply
                {
                    Index = view.AclRolesIndex,
                    Roles = [.. roles.Select(role => role.WithCurrentLinks(view))],
                };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<AclRole>> SetAsync(
        AclRoleSetRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        AclSteps.SetAsync(
            caller,
            () => Decide(request.Role, store.View()),
            role =>
                proposals.WriteAsync(
                    MessageType.AclRoleSet,
                    new AclRoleSetEntry { Roles = [role] },
                    caller.Author,
                    cancellationToken
                ),
            role => store.View().AclRoleById(role.ID)
        );

    /// <summary>Validates the role, and completes it for the Raft log.</summary>
    private RpcResult<AclRole> Decide(AclRole role, StateView view)
    {
        if (role.Name.Length == 0)
        {
            return RpcError.Invalid("Invalid Role: no Name is set");
        }

        if (!ObjectNames.IsRole(role.Name))
        {
            return RpcError.Invalid(
                "Invalid Role: invalid Name. Only alphanumeric characters, '-' and '_' are allowed"
            );
        }

        var present = view.AclRoleById(role.ID);
        var named = view.AclRoleByName(role.Name);
        var policies = AclLinks.ToPolicies(view, role.Policies);
        var fault =
            AclSteps.ValidateIdOrName("Role", (role.ID, role.Name), present?.ID, named?.ID)
            ?? policies.Error?.Text
            ?? IdentityValidation.Validate(role);
        if (fault is not null)
        {
            return RpcError.Invalid(fault);
        }

        role = role with
        {
            ID = present?.ID ?? ids.NewUuid(),
            Policies = policies.Value,
            ServiceIdentities = IdentityValidation.Merged(role.ServiceIdentities),
            NodeIdentities = IdentityValidation.Merged(role.NodeIdentities),
            TemplatedPolicies = IdentityValidation.Merged(role.TemplatedPolicies),
        };
        return role.Hashed();
    }

    private async ValueTask<RpcResult<string>> DeleteAsync(
        AclRoleDeleteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.AuthorizeAclWrite(UuidText.ValidateLookup(request.RoleID, "acl role")) is { } rejection)
        {
            return rejection;
        }

        if (store.View().AclRoleById(request.RoleID) is not { } role)
        {
            return AclErrors.Missing("role");
        }

        var entry = new AclRoleDeleteEntry { RoleIDs = [role.ID] };
        return await proposals.WriteAsync(MessageType.AclRoleDelete, entry, caller.Author, cancellationToken)
            ?? RpcResult.Success(role.Name);
    }
}
