using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Gossip.Serf;
using Praetor.Model.Acl;
using Praetor.Model.Diagnosis;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.AutoConfig;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Machines;

/// <summary>
/// Admits nodes that have a join token. See docs/internals/machines.md. Anyone who reaches the server port can call
/// these methods.
/// </summary>
internal sealed partial class MachineHandlers(
    TokenWriter tokens,
    StateStore store,
    ServerDirectory servers,
    ServerSettings settings,
    ServerSeams seams
)
{
    // The longest label in DNS.
    private const int NameLengthMax = 63;

    private static readonly RpcError TurnedOff = RpcError.Invalid(
        "this server cannot accept join tokens, because it lacks machines.ca_key_file or a gossip key"
    );

    private readonly ILogger _logger = seams.Loggers.CreateLogger<MachineHandlers>();

    // Admissions run one at a time, so that the uses of a join token are counted exactly.
    private readonly WriteLock _admissions = new();

    public void AddTo(MethodTable table)
    {
        table.Add(
            MachineMethods.CACertificates,
            ServedBy.AnyServer,
            (_, _, _) => ValueTask.FromResult(CACertificates()),
            resolvesToken: false
        );
        table.Add(
            MachineMethods.Join,
            seams.CAKey is null ? ServedBy.AnyServer : ServedBy.Leader,
            (request, _, _) => JoinAsync(request with { Repair = null }),
            resolvesToken: false
        );
        table.Add(
            MachineMethods.Repair,
            seams.CAKey is null ? ServedBy.AnyServer : ServedBy.Leader,
            (request, _, _) => RepairAsync(request, request.Repair ?? RepairedNode.Empty),
            resolvesToken: false
        );

        // The leader serves this method, because a follower may not know yet that the machine was revoked.
        table.Add(
            MachineMethods.GossipKeys,
            seams.CAKey is null ? ServedBy.AnyServer : ServedBy.Leader,
            (request, _, _) => ValueTask.FromResult(GossipKeys(request)),
            resolvesToken: false
        );
    }

    private RpcResult<MachineCACertificates> CACertificates() =>
        seams.CAKey is null ? TurnedOff : new MachineCACertificates { Pem = string.Concat(seams.Tls().CACertificates) };

    /// <summary>
    /// Accepts only the token that <c>machine revoke</c> deletes. <c>node:write</c> is not enough, because tools that
    /// register external nodes have that permission too.
    /// </summary>
    private RpcResult<MachineGossipKeys> GossipKeys(MachineRequest request)
    {
        if (seams.CAKey is null || seams.Lan.Keys is not { Count: > 0 } keys)
        {
            return TurnedOff;
        }

        if (!IsAgentToken(request.Token, request.Node))
        {
            return RpcError.Denied("the node was revoked, or its agent token is not the token from its join");
        }

        return new MachineGossipKeys { Keys = keys };
    }

    private bool IsAgentToken(string secret, string node) =>
        store.View().AclTokenBySecret(secret) is { } token
        && !token.IsExpired(seams.Time.GetUtcNow())
        && token.AccessorID == MachineTokens.DeriveAgentAccessor(node);

    private async ValueTask<RpcResult<Admission>> JoinAsync(MachineRequest request)
    {
        if (seams.CAKey is not { } caKey || seams.Lan.PrimaryKey is not { } gossipKey)
        {
            return TurnedOff;
        }

        // Authorize before queueing, so that a client without a join token cannot delay other joins.
        if (Authorize(request, store.View()) is { } denial)
        {
            return denial;
        }

        var created = await _admissions.RunAsync(() => CreateAgentTokenAsync(request), CancellationToken.None);
        return created.TryGet(out var own, out var error)
            ? new Admission
            {
                Datacenter = settings.Datacenter,
                Domain = settings.Domain,
                GossipKey = gossipKey,
                Servers = [.. AutoConfigHandlers.ServersIn(seams.Lan)],
                AgentToken = own.SecretID,
                AuthorityKey = request.IsServer ? caKey : "",
            }
            : error;
    }

    private async ValueTask<RpcResult<AclToken>> CreateAgentTokenAsync(MachineRequest request)
    {
        var view = store.View();
        if (Authorize(request, view) is { } denial)
        {
            return denial;
        }

        // A retried join gets the token of its earlier attempt. For example, a new leader may have committed that token
        // after the old leader reported a failure.
        var secret = request.Nonce is "" ? "" : UuidText.Derive($"{request.Token}/{request.Node}/{request.Nonce}");
        if (secret.Length > 0 && view.AclTokenBySecret(secret) is { } earlier)
        {
            return earlier;
        }

        var join = view.AclTokenBySecret(request.Token)!; // Authorize has found it.
        if ((ValidateRevocation(request, join, view) ?? ValidateName(request, view)) is { } fault)
        {
            return fault;
        }

        if (ValidateCount(join, request.IsServer, view) is { } usedUp)
        {
            return usedUp;
        }

        var identity = new AclNodeIdentity { NodeName = request.Node, Datacenter = settings.Datacenter };
        var wanted = MachineTokens.CreateAgentToken(identity, DescribeAdmission(join)) with { SecretID = secret };
        if (Revocations.IsRevoked(wanted, view))
        {
            return RpcError.Invalid("the node that this request has admitted was revoked. Run `praetor join` again");
        }

        if (request.Repair is { IsDryRun: true })
        {
            return wanted with { SecretID = "" };
        }

        // A client that disconnects must not let the next admission begin before this token is stored.
        var created = await tokens.CreateAsync(wanted, isFromLogin: false, CommandAuthor.None, CancellationToken.None);
        if (created.Error is null)
        {
            var role = MachineTokens.GetRole(request.IsServer);
            LogAdmitted(_logger, request.Node, role, request.Source, join.AccessorID);
        }

        return created;
    }

    private static string DescribeAdmission(AclToken join) => $"Machine that joined with the token {join.AccessorID}";

    /// <summary>Revoked nodes count too. Otherwise a stolen server could join again with its used-up join token.</summary>
    private static RpcError? ValidateCount(AclToken join, bool isServer, StateView view)
    {
        var description = DescribeAdmission(join);
        var admitted =
            view.AclTokens().Count(it => it.Description == description) + Revocations.Count(description, view);
        return admitted >= MachineTokens.ReadCount(join, isServer)
            ? RpcError.Invalid(
                $"this join token has admitted {admitted} machines and is used up. Create a new join token with `praetor machine invite`"
            )
            : null;
    }

    private RpcError? Authorize(MachineRequest request, StateView view)
    {
        if (view.AclTokenBySecret(request.Token) is not { } token || token.IsExpired(seams.Time.GetUtcNow()))
        {
            return RpcError.Denied(
                "the join token has expired or was revoked. To create a new one, run `praetor machine invite` on a server"
            );
        }

        if (token.AccessorID != MachineTokens.DeriveJoinAccessor(request.Token, request.IsServer))
        {
            return RpcError.Denied($"this is not a join token for {MachineTokens.GetRole(request.IsServer)}s");
        }

        return null;
    }

    /// <summary>
    /// Checks that no other node uses the name, however it has joined, because the new token can write the node with
    /// this name.
    /// </summary>
    private RpcError? ValidateName(MachineRequest request, StateView view)
    {
        var node = request.Node;
        if (node.Length > NameLengthMax || !ObjectNames.IsIdentity(node))
        {
            return RpcError.Invalid(
                $"a node name must consist of up to {NameLengthMax} lowercase letters, digits, '-' and '_'"
            );
        }

        var members = ListMembers(node);
        var registered = view.FindNodeByName(node, peer: "");
        if (
            view.AclTokenByAccessor(MachineTokens.DeriveAgentAccessor(node)) is not null
            || ((registered is not null || members.Count > 0) && !IsOwnNode(request, members, registered))
        )
        {
            // Revoking a running node would remove its services from the catalog.
            return RpcError.Invalid(
                members.Find(static it => it.Status == MemberStatus.Alive) is { } running
                    ? $"the name {node} is in use by a running node at {running.Address}. Choose another name with -node. If that node has just stopped, try again in ten seconds"
                    : $"the name {node} is in use: choose another with -node, or free it with `praetor machine revoke {ShellWord.QuoteArguments(node)}`"
            );
        }

        if (IsGranted(node, view))
        {
            return RpcError.Invalid(
                $"an ACL token, role or policy already refers to the node {node}. Choose another name with -node, or remove that reference"
            );
        }

        return null;
    }

    private List<SerfMember> ListMembers(string node) =>
        [.. seams.Lan.View.Members.Where(it => NameCase.Same(it.Name, node))];

    /// <summary>
    /// Whether any ACL object refers to the node. A holder of the gossip key can remove an agent from the members and
    /// the catalog, but cannot remove its ACL objects.
    /// </summary>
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

    [LoggerMessage(
        LogLevel.Information,
        "Admitted a node with a join token: node={Node} role={Role} from={Source} accessorID={Accessor}"
    )]
    private static partial void LogAdmitted(ILogger logger, string node, string role, string source, string accessor);
}
