using Praetor.Foundation.Network;
using Praetor.Model.Machines;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Diagnosis;

/// <summary>
/// Handles <c>Machine.DialBack</c>, with which <c>join</c> tests whether the servers can reach the new node.
/// </summary>
/// <remarks>
/// The caller chooses the address. That gives it nothing new, because an admitted node has the gossip key, and the
/// servers connect to any address that it advertises. The server sends no bytes, and does not reveal the result.
/// </remarks>
internal sealed class DialBackHandler(StateStore store, ServerSeams seams)
{
    // The leader serves this method, because a follower may not have the node's new token yet.
    public void AddTo(MethodTable table) =>
        table.Add(
            MachineMethods.DialBack,
            seams.CAKey is null ? ServedBy.AnyServer : ServedBy.Leader,
            (request, _, cancellationToken) => DialAsync(request, cancellationToken),
            resolvesToken: false
        );

    private async ValueTask<RpcResult<EmptyReply>> DialAsync(
        DialBackRequest request,
        CancellationToken cancellationToken
    )
    {
        if (seams.CAKey is null || !IPText.TryParseEndPoint(request.Address, out var address) || address.Port == 0)
        {
            return RpcError.Invalid(
                "the request needs an IP address with a port, and a server that accepts join tokens"
            );
        }

        if (
            store.View().AclTokenBySecret(request.Token) is not { } token
            || token.IsExpired(seams.Time.GetUtcNow())
            || token.AccessorID != MachineTokens.DeriveAgentAccessor(request.Node)
        )
        {
            return RpcError.Denied("the ACL token is not the token from the node's join");
        }

        await seams.Lan.Trials.ConnectsAsync(address, cancellationToken);
        return EmptyReply.Empty;
    }
}
