using Praetor.Acl.Authorizer;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Text;
using Praetor.Gossip.Pool;
using Praetor.Model.Events;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;

namespace Praetor.Server.Gossip;

/// <summary>Sends user events to all agents of the datacenter: <c>Internal.EventFire</c>.</summary>
internal sealed class EventHandlers(GossipPool lan, RaftNode raft)
{
    public void AddTo(MethodTable table) => table.Add(EventMethods.Fire, ServedBy.AnyServer, FireAsync);

    private async ValueTask<RpcResult<EventFireResponse>> FireAsync(
        EventFireRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.Permissions.Require(AclResource.Event, AclAccess.Write, request.Name) is { } denial)
        {
            return denial;
        }

        if (
            await lan.FireEventAsync(
                PoolEventNames.UserPrefix + request.Name,
                request.Payload,
                coalesces: false,
                cancellationToken
            ) is
            { } fault
        )
        {
            return new RpcError(RpcErrorCode.Unknown, "error broadcasting event: " + fault);
        }

        var view = raft.View;
        return new EventFireResponse
        {
            // Events have no index, and clients treat 0 as an error.
            Index = 1,
            KnownLeader = view.Leader is not null,
            LastContact = view is { IsLeader: false, LastContact: { } contact }
                ? GoDuration.From(contact)
                : GoDuration.Zero,
        };
    }
}
