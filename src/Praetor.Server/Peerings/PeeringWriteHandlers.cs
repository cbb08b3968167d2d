using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Ids;
using Praetor.Model.Operations;
using Praetor.Model.Peerings;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Peerings;

/// <summary>
/// Handles the methods that write a peering or mark it for deletion. <see cref="PeeringRemoval"/> then deletes the
/// marked peering.
/// </summary>
internal sealed class PeeringWriteHandlers(
    StateStore store,
    Proposals proposals,
    ServerSettings settings,
    IIdSource ids,
    TimeProvider time
)
{
    public void AddTo(MethodTable table)
    {
        table.Add(PeeringMethods.Write, ServedBy.Leader, WriteAsync);
        table.Add(PeeringMethods.Delete, ServedBy.Leader, DeleteAsync);
    }

    private async ValueTask<RpcResult<EmptyReply>> WriteAsync(
        PeeringChange request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var peering = request.Peering;
        if ((ValidateWrite(caller) ?? PeeringRules.Validate(peering.Name, peering.Meta)) is { } fault)
        {
            return fault;
        }

        var id = store.View().PeeringByName(null, peering.Name).Value?.Id ?? ids.NewUuid();
        return await proposals.WritePeeringAsync((peering with { ID = id }).ToStored(), null, cancellationToken);
    }

    private async ValueTask<RpcResult<EmptyReply>> DeleteAsync(
        PeeringChange request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (ValidateWrite(caller) is { } fault)
        {
            return fault;
        }

        if (store.View().PeeringByName(null, request.Peering.Name).Value is not { DeletedAt: null } present)
        {
            return new EmptyReply();
        }

        // Keep the addresses, because the state store rejects a write that turns a dialer into an acceptor.
        var marked = new Peering
        {
            Id = present.Id,
            Name = present.Name,
            State = PeeringState.Deleting,
            DeletedAt = time.GetUtcNow().ToTimestamp(),
            PeerServerAddresses = { present.PeerServerAddresses },
            ManualServerAddresses = { present.ManualServerAddresses },
        };
        return await proposals.WritePeeringAsync(marked, null, cancellationToken);
    }

    private RpcError? ValidateWrite(Caller caller) => PeeringRules.ValidateWrite(settings, caller, proposals);
}

/// <summary>Proposes the log entry that writes a peering's record.</summary>
internal static class PeeringProposals
{
    /// <summary>Writes the record and an optional change to its secrets in one log entry.</summary>
    public static async ValueTask<RpcResult<EmptyReply>> WritePeeringAsync(
        this Proposals proposals,
        Peering peering,
        SecretsWriteRequest? secrets,
        CancellationToken cancellationToken
    )
    {
        var write = new PeeringWriteRequest { Peering = peering, SecretsRequest = secrets };
        var result = await proposals.ProposeMessageAsync(MessageType.PeeringWrite, write, cancellationToken);
        return result.Error is { Kind: RpcErrorKind.Other } rejected
            ? rejected with
            {
                Text = $"failed to write peering: {rejected.Text}",
            }
            : result;
    }
}
