using Praetor.Acl.Rules;
using Praetor.Foundation.Ids;
using Praetor.Gossip.Serf;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.Machines;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Server.AutoConfig;
using Praetor.State;

namespace Praetor.Server.Machines;

// The rules that Machine.Repair adds to those of a join.
internal sealed partial class MachineHandlers
{
    /// <summary>
    /// A node whose agent token is valid for the requested name keeps that token, and needs no join token. Every other
    /// node joins again. The reply never has the CA's private key, because an agent token does not prove a role.
    /// </summary>
    private async ValueTask<RpcResult<Admission>> RepairAsync(MachineRequest request, RepairedNode node)
    {
        if (seams.CAKey is null || seams.Lan.Keys is not { Count: > 0 } keys)
        {
            return TurnedOff;
        }

        node = node with { AgentToken = ChooseSecret(request.Node, node) };

        // The token is found in any case of the name, but it permits only the name in lowercase.
        var keepsToken = ObjectNames.IsIdentity(request.Node) && IsAgentToken(node.AgentToken, request.Node);
        var fault = keepsToken ? ValidateAddress(request.Node, node) : Authorize(request, store.View());
        if ((fault ?? ValidateCluster(node)) is { } rejection)
        {
            return rejection;
        }

        var reply = new Admission
        {
            GossipKey = keys[0],
            GossipKeys = keys,
            Servers = [.. AutoConfigHandlers.ServersIn(seams.Lan)],
            AgentToken = node.AgentToken,
        };
        if (node.ReplacesToken)
        {
            var replaced = await _admissions.RunAsync(() => ReplaceTokenAsync(request, node), CancellationToken.None);
            return replaced.TryGet(out var token, out var failure)
                ? reply with
                {
                    AgentToken = token.SecretID,
                    HasNewToken = true,
                }
                : failure;
        }

        if (keepsToken)
        {
            return reply;
        }

        if (!(await JoinAsync(request)).TryGet(out var joined, out var error))
        {
            return error;
        }

        // A dry run does not use up the join token and leaves no trace, so it must not reveal the gossip keys.
        return node.IsDryRun ? new Admission() : reply with { AgentToken = joined.AgentToken };
    }

    /// <summary>A clone has the valid token of its original, and would otherwise seem to need no repair.</summary>
    private RpcError? ValidateAddress(string name, RepairedNode node) =>
        ListMembers(name).Find(it => it.Status == MemberStatus.Alive && it.Address.ToString() != node.Address)
            is { } running
            ? RpcError.Invalid(
                $"the node {name} is running at {running.Address}. If this host is a clone of that node, pass a new name with -node"
            )
            : null;

    /// <summary>
    /// A cluster from <c>init -restore</c> has the CA of the old cluster, so the join token's pin fits both. A server
    /// never changes its Raft cluster (decision 0022). A client agent sends no ID, because it can follow another cluster.
    /// </summary>
    private RpcError? ValidateCluster(RepairedNode node) =>
        servers.ClusterId() is { } own && RaftClusterId.Parse(node.RaftClusterId) is { } used && own != used
            ? RpcError.Invalid(
                $"this node belongs to the Raft cluster {used}, but the servers belong to {own}. See \"Two clusters run in one datacenter\" in docs/howto/recover-a-cluster.md"
            )
            : null;

    /// <summary>A script that repairs all nodes with a long-lived join token must not undo a revocation.</summary>
    private static RpcError? ValidateRevocation(MachineRequest request, AclToken join, StateView view) =>
        request.Repair is { } node && Revocations.IsRevokedAfter(node.AgentToken, join, view)
            ? RpcError.Denied(
                "this node was revoked after the join token was created. To admit the node again, create a new join token with `praetor machine invite`"
            )
            : null;

    /// <summary>
    /// Whether the member and the catalog node with the requested name are the node that is being repaired.
    /// </summary>
    /// <remarks>
    /// A node ID is no secret. A join token for clients therefore gets only the name of a client agent that has stopped,
    /// which a holder of the gossip key could free anyway. A join token for servers gives access to everything.
    /// </remarks>
    internal static bool IsOwnNode(MachineRequest request, List<SerfMember> members, Node? registered)
    {
        if (
            request.Repair is not { NodeId.Length: > 0 } node
            || members is not [var member]
            || member.Tags.GetValueOrDefault("id") != node.NodeId
            || (registered is not null && registered.ID != node.NodeId)
        )
        {
            return false;
        }

        var isClient = member.Tags.GetValueOrDefault("role") != MemberRoles.Server;
        return request.IsServer || (isClient && (member.Status != MemberStatus.Alive || node.IsDryRun));
    }
}
