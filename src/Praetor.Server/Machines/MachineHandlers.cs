using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.AutoConfig;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Machines;

/// <summary>Admits machines that have a join token: docs/internals/machines.md. Anyone who reaches the server port can call these methods.</summary>
internal sealed class MachineHandlers(TokenWriter tokens, StateStore store, ServerSettings settings, ServerSeams seams)
{
    // Of one join token, so that its bearer cannot fill the state. Calls that run at the same time can exceed it by their number.
    private const int MachinesMax = 1000;

    // The longest label in DNS.
    private const int NameLengthMax = 63;

    private static readonly RpcError TurnedOff = RpcError.Invalid(
        "this server admits no machines: it lacks machines.ca_key_file or a gossip key"
    );

    public void AddTo(MethodTable table)
    {
        table.Add(
            MachineMethods.Authorities,
            AnsweredBy.AnyServer,
            (_, _, _) => ValueTask.FromResult(Authorities()),
            resolvesToken: false
        );
        table.Add(
            MachineMethods.Join,
            seams.AuthorityKey is null ? AnsweredBy.AnyServer : AnsweredBy.Leader,
            (request, _, ended) => JoinAsync(request, ended),
            resolvesToken: false
        );
    }

    private RpcResult<MachineAuthorities> Authorities() =>
        seams.AuthorityKey is null
            ? TurnedOff
            : new MachineAuthorities { Pem = string.Concat(seams.Tls().Authorities) };

    private async ValueTask<RpcResult<Admission>> JoinAsync(MachineRequest request, CancellationToken cancellationToken)
    {
        if (seams.AuthorityKey is not { } authorityKey || seams.Lan.PrimaryKey is not { } gossipKey)
        {
            return TurnedOff;
        }

        var view = store.View();
        if ((DenialOf(request, view) ?? FaultOfName(request.Node, view)) is { } refusal)
        {
            return refusal;
        }

        var description =
            $"Machine that joined with the token {MachineTokens.AccessorOfJoin(request.Token, request.IsServer)}";
        if (view.AclTokens().Count(it => it.Description == description) >= MachinesMax)
        {
            return RpcError.Invalid($"this join token has admitted {MachinesMax} machines; make another");
        }

        var wanted = MachineTokens.OfMachine(
            new() { NodeName = request.Node, Datacenter = settings.Datacenter },
            description
        );
        return (await tokens.CreateAsync(wanted, isFromLogin: false, cancellationToken)).TryGet(
            out var own,
            out var error
        )
            ? new Admission
            {
                Datacenter = settings.Datacenter,
                Domain = settings.Domain,
                GossipKey = gossipKey,
                Servers = [.. AutoConfigHandlers.ServersIn(seams.Lan)],
                AgentToken = own.SecretID,
                AuthorityKey = request.IsServer ? authorityKey : "",
            }
            : error;
    }

    private RpcError? DenialOf(MachineRequest request, StateView view) =>
        view.AclTokenBySecret(request.Token) is not { } token || token.IsExpired(seams.Time.GetUtcNow())
            ? RpcError.Of($"{WellKnownErrors.PermissionDenied}: the join token has expired or was revoked")
        : token.AccessorID != MachineTokens.AccessorOfJoin(request.Token, request.IsServer)
            ? RpcError.Of(
                $"{WellKnownErrors.PermissionDenied}: this is not a join token for {MachineTokens.RoleOf(request.IsServer)}s"
            )
        : null;

    /// <summary>The new token may write the node of this name, so no other machine may have it, however that one has joined.</summary>
    private RpcError? FaultOfName(string node, StateView view) =>
        node.Length > NameLengthMax || !ObjectNames.IsIdentity(node)
            ? RpcError.Invalid($"a machine's name has up to {NameLengthMax} lowercase letters, digits, '-' and '_'")
        : view.AclTokenByAccessor(MachineTokens.AccessorOfMachine(node)) is not null
        || view.Node(watch: null, node).Value is not null
        || seams.Lan.View.Members.Any(it => NameCase.Same(it.Name, node))
            ? RpcError.Invalid(
                $"the name {node} is in use: choose another with -node, or free it with `praetor machine revoke {node}`"
            )
        : IsGranted(node, view)
            ? RpcError.Invalid(
                $"a token, role or policy names the node {node}: choose another name with -node, or remove that"
            )
        : null;

    /// <summary>A holder of the gossip key can remove an agent from the members and the catalog, but not the rights that were made for it.</summary>
    private static bool IsGranted(string node, StateView view)
    {
        return view.AclTokens().Any(Grants) || view.AclRoles().Any(Grants) || view.AclPolicies().Any(Names);

        bool Grants(IAclGrants grants) =>
            (grants.TemplatedPolicies ?? [])
                .Where(static it => it.TemplateName == PolicyTemplate.Node.Name)
                .Select(static it => it.TemplateVariables?.Name ?? "")
                .Concat((grants.NodeIdentities ?? []).Select(static it => it.NodeName))
                .Any(it => NameCase.Same(it, node));

        bool Names(AclPolicy policy) =>
            NameCase.Lower(policy.Rules).Contains(node, StringComparison.Ordinal)
            && PolicyParser.TryParse(policy.Rules, out var rules, out _)
            && rules.Any(it => it.Resource == AclResource.Node && NameCase.Same(it.Name.ToString(), node));
    }
}
