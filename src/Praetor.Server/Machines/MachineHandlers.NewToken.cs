using Microsoft.Extensions.Logging;
using Praetor.Acl.Rules;
using Praetor.Foundation.Ids;
using Praetor.Model.Acl;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;

namespace Praetor.Server.Machines;

// The rules of `join -repair -new-token`.
internal sealed partial class MachineHandlers
{
    /// <summary>
    /// Returns the node's agent token, which is newer than the join token. The node has saved its next secret before it
    /// sent the request, so a lost reply does not lock the node out.
    /// </summary>
    /// <remarks>
    /// The agent token proves the name, so a join token for clients is enough on a server. The join token proves that an
    /// operator wants the replacement. Without it, anyone with an old backup could renew a token from that backup.
    /// </remarks>
    private async ValueTask<RpcResult<AclToken>> ReplaceTokenAsync(MachineRequest request, RepairedNode node)
    {
        var view = store.View();
        if (Authorize(request, view) is { } denial)
        {
            return denial;
        }

        var secret = ChooseSecret(request.Node, node);
        if (!ObjectNames.IsIdentity(request.Node) || !IsAgentToken(secret, request.Node))
        {
            return RpcError.Denied(
                "this node has no valid agent token to replace. Run `praetor join -repair` without -new-token, with a new join token"
            );
        }

        var join = view.AclTokenBySecret(request.Token)!; // Authorize has found it.
        if (view.AclTokenBySecret(secret) is not { } old)
        {
            return RpcError.NoLeader;
        }

        if (old.CreateIndex > join.CreateIndex || secret == node.NextAgentToken)
        {
            return old;
        }

        var identity = new AclNodeIdentity { NodeName = request.Node, Datacenter = settings.Datacenter };
        var wanted = MachineTokens.CreateAgentToken(identity, DescribeAdmission(join)) with
        {
            SecretID = node.NextAgentToken,
        };
        if (
            !UuidText.IsValid(wanted.SecretID)
            || view.AclTokenBySecret(wanted.SecretID) is not null
            || Revocations.IsRevoked(wanted, view)
        )
        {
            return RpcError.Invalid("the next agent token must be an unused UUID");
        }

        // A token's secret cannot change, so the node has no token between these two writes.
        var error =
            ValidateCount(join, request.IsServer, view)
            ?? await tokens.DeleteAsync(old.AccessorID, CommandAuthor.None, CancellationToken.None);
        if (error is not null)
        {
            return error;
        }

        var created = await tokens.CreateAsync(wanted, isFromLogin: false, CommandAuthor.None, CancellationToken.None);
        if (created.Error is null)
        {
            LogReplaced(_logger, request.Node, request.Source, join.AccessorID);
        }

        return created;
    }

    /// <summary>Prefers the next secret if an earlier request has made it the node's agent token.</summary>
    private string ChooseSecret(string name, RepairedNode node) =>
        IsAgentToken(node.NextAgentToken, name) ? node.NextAgentToken : node.AgentToken;

    [LoggerMessage(
        LogLevel.Information,
        "Replaced the agent token of a node with a join token: node={Node} from={Source} accessorID={Accessor}"
    )]
    private static partial void LogReplaced(ILogger logger, string node, string source, string accessor);
}
