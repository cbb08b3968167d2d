using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.State;

namespace Praetor.Server.Acl.Teams;

/// <summary>Decides which tokens belong to a team, and which token a request of its administrator yields. Pure.</summary>
internal sealed class TeamTokenRules(TeamScope team, StateView state)
{
    // A label becomes part of a description, which agents cache. The longest node name in DNS has 253 characters.
    private const int LabelLengthMax = 256;

    private readonly string[] _roleIds =
    [
        .. from role in (string[])[TeamScope.Reader, TeamScope.Member]
        select state.AclRoleByName(team.NameRole(role))?.ID ?? "",
    ];

    /// <summary>A list calls this for all tokens, so the cheap conditions come before the lookup of links.</summary>
    public bool Owns(AclToken token) =>
        (
            token.ServiceIdentities is [var only]
                ? team.Contains(only.ServiceName)
                : token.Roles?.Any(it => _roleIds.Contains(it.ID)) == true
        )
        && token.AccessorID != AnonymousToken.AccessorId
        && team.Owns(token.WithCurrentLinks(state));

    /// <summary>Shows a token of the team without its secret.</summary>
    public TeamToken Show(AclToken token) =>
        new()
        {
            AccessorID = token.AccessorID,
            Description = token.Description,
            Role = team.FindOnlyRole(token.WithCurrentLinks(state)) ?? "",
            Service = token.ServiceIdentities is [var only] ? only.ServiceName : "",
            CreateTime = token.CreateTime,
            ExpirationTime = token.ExpirationTime,
        };

    /// <param name="request">The request of a caller that manages the team.</param>
    /// <param name="permissions">The caller, which must have the requested grant itself.</param>
    /// <param name="issuer">Names the caller in the description.</param>
    /// <param name="now">The time by which tokens expire.</param>
    public RpcResult<TeamTokenChoice> Choose(
        TeamTokenCreateRequest request,
        Authorizer permissions,
        string issuer,
        DateTimeOffset now
    ) =>
        request.Grant switch
        {
            { Role: not "", Service: "", ServiceID: "", Node: "", Rotate: false } grant => ChooseForRole(
                grant,
                permissions,
                issuer
            ),
            { Service: not "", Role: "", Name: "" } => ChooseForInstance(request, permissions, issuer, now),
            _ => RpcError.Invalid(
                "Set either Role with Name, or Service with Node and optionally ServiceID and Rotate"
            ),
        };

    private RpcResult<TeamTokenChoice> ChooseForRole(TeamGrant grant, Authorizer permissions, string issuer)
    {
        if (grant.Role is not (TeamScope.Reader or TeamScope.Member))
        {
            return RpcError.Denied(
                $"a team can grant only the roles reader and member. An operator grants {team.NameRole(TeamScope.Admin)} with `praetor acl token create`"
            );
        }

        if (ValidateLabel("The token's name", grant.Name) is { } fault)
        {
            return fault;
        }

        if (state.AclRoleByName(team.NameRole(grant.Role)) is not { } role)
        {
            return RpcError.Invalid(
                $"The role {team.NameRole(grant.Role)} does not exist. An operator creates it with `praetor team create {team.Name}`"
            );
        }

        var token = new AclToken
        {
            Description = $"Team {team.Name} {grant.Role} {GoQuote.Quote(grant.Name)}, issued by {issuer}",
            Roles = [new() { ID = role.ID }],
            ExpirationTtl = grant.ExpirationTtl,
        };
        return permissions.RequireRole(role.WithCurrentLinks(state))
            ?? RpcResult.Success(new TeamTokenChoice(token, IsStored: false, OlderAccessorId: ""));
    }

    private RpcResult<TeamTokenChoice> ChooseForInstance(
        TeamTokenCreateRequest request,
        Authorizer permissions,
        string issuer,
        DateTimeOffset now
    )
    {
        var grant = request.Grant;
        var id = grant.ServiceID.Length > 0 ? grant.ServiceID : grant.Service;

        // The accessor ID is derived from these names. Without a slash in them, it cannot be that of another instance.
        var rejection =
            RequireInScope("service name", grant.Service)
            ?? RequireInScope("instance ID", id)
            ?? permissions.RequireIdentity(grant.Service)
            ?? ValidateLabel("The node's name", grant.Node)
            ?? ValidateLabel("The datacenter", request.InstanceDatacenter);
        if (rejection is not null)
        {
            return rejection;
        }

        string[] accessors =
        [
            InstanceAccessors.DeriveFirst("service", request.InstanceDatacenter, grant.Node, id),
            InstanceAccessors.DeriveSecond("service", request.InstanceDatacenter, grant.Node, id),
        ];
        var stored = accessors
            .Select(it => state.AclTokenByAccessor(it))
            .OfType<AclToken>()
            .OrderBy(static it => it.CreateIndex)
            .ToList();
        if (ValidateStored(stored, grant, $"{id} on {grant.Node}", now) is { } conflict)
        {
            return conflict;
        }

        if (stored is [.., var newest] && !grant.Rotate)
        {
            return new TeamTokenChoice(newest, IsStored: true, stored is [var older, _] ? older.AccessorID : "");
        }

        var token = new AclToken
        {
            AccessorID = accessors.First(it => state.AclTokenByAccessor(it) is null),
            Description = $"Service {id} on {grant.Node}, for `praetor services add`, issued by {issuer}",
            ServiceIdentities = [new() { ServiceName = grant.Service }],
            ExpirationTtl = grant.ExpirationTtl,
        };
        return new TeamTokenChoice(token, IsStored: false, stored is [var replaced] ? replaced.AccessorID : "");
    }

    private RpcError? ValidateStored(List<AclToken> stored, TeamGrant grant, string instance, DateTimeOffset now)
    {
        foreach (var token in stored)
        {
            if (!Owns(token))
            {
                return RpcError.Denied(
                    $"{instance} has the ACL token {token.AccessorID} with permissions that the team cannot grant. Ask an operator for that token, or choose another instance ID"
                );
            }

            if (Show(token).Service != grant.Service || token.IsExpired(now))
            {
                return RpcError.Invalid(
                    $"{instance} has an ACL token that has expired or is not for {grant.Service}. {AdviseDeletion(token)}"
                );
            }
        }

        return grant.Rotate && stored is [var older, _]
            ? RpcError.Invalid($"{instance} has two ACL tokens already. {AdviseDeletion(older)}")
            : null;
    }

    private string AdviseDeletion(AclToken token) =>
        $"When the instance no longer uses it, run `praetor team token delete {team.Name} {token.AccessorID}`";

    private RpcError? RequireInScope(string what, string name) =>
        ObjectNames.IsIdentity(name) && team.Contains(name)
            ? null
            : RpcError.Denied(
                $"the {what} is outside of the team's scope. It must be {team.Name} or begin with {team.Name}-, and have only lowercase letters, digits, '-' and '_'"
            );

    private static RpcError? ValidateLabel(string what, string label) =>
        label.Length is 0 or > LabelLengthMax || label.Any(static it => it == '/' || char.IsControl(it))
            ? RpcError.Invalid(
                $"{what} must have 1 to {LabelLengthMax} characters, without a slash or a control character"
            )
            : null;
}

/// <param name="Token">The token to create, or the one that the instance has.</param>
/// <param name="IsStored">Whether the token exists already.</param>
/// <param name="OlderAccessorId">The instance's other token, or empty.</param>
internal sealed record TeamTokenChoice(AclToken Token, bool IsStored, string OlderAccessorId);
