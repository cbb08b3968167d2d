using System.Security.Cryptography;
using Praetor.Foundation.Text;
using Praetor.Model.Peerings;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.PeerStreams;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Peerings;

/// <summary>The dialer's side of establishing a peering.</summary>
/// <remarks>
/// 1. The peering token is validated.
/// 2. The peering is stored with the token's values, so that mesh gateways can route the call. The record remains if a
/// later step fails.
/// 3. The acceptor exchanges the token's secret for the stream secret (<see cref="SecretExchange"/>).
/// 4. The record is written again with that secret, and the leader opens the stream.
/// </remarks>
internal sealed class EstablishHandler(
    StateStore store,
    Proposals proposals,
    StreamStatuses streams,
    ServerSettings settings,
    ServerSeams seams
)
{
    public void AddTo(MethodTable table) => table.Add(PeeringMethods.Establish, ServedBy.Leader, EstablishAsync);

    private async ValueTask<RpcResult<EmptyReply>> EstablishAsync(
        EstablishPeeringRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        // 1. Validate the peering token.
        var present = store.View().PeeringByName(null, request.PeerName).Value;
        if (!ValidateToken(request, caller, present).TryGet(out var token, out var fault))
        {
            return fault;
        }

        // 2. Do not change a working peering until the exchange is done. Its data is more reliable than a peering
        // token, which may be old or used.
        var peering = BuildRecord(request, token, present?.Id ?? seams.Ids.NewUuid()) with
        {
            Meta = AllowedNetworks.Keep(present, request.Meta),
        };
        var gateways = PeerAddresses.ListLocalGateways(store.View(), null);
        var working = present is { IsActive: true } && streams.IsConnected(present.Id) ? present : null;
        if (working is not null && working.PeerId == token.PeerID)
        {
            peering = peering with
            {
                PeerCAPems = working.PeerCaPems,
                PeerServerAddresses = working.PeerServerAddresses,
            };
        }
        else if (working is null || (gateways.Count > 0 && working.PeerServerName != token.ServerName))
        {
            // Mesh gateways route a call to another cluster only if a stored peering names that cluster.
            if ((await proposals.WritePeeringAsync(peering.ToStored(), null, cancellationToken)).Error is { } error)
            {
                return error;
            }
        }

        // 3. Ignore cancellation from here on, because an exchanged secret is lost unless it is stored.
        var exchange = new SecretExchange(seams.Peers, peering.ToStored(), token.EstablishmentSecret, seams.Time);
        if (!(await exchange.RunAsync(gateways)).TryGet(out var secret, out var rejection))
        {
            return rejection;
        }

        // 4. Check that the peering still exists. Otherwise the write would undo a deletion during the exchange.
        if (store.View().PeeringById(null, peering.ID).Value is null)
        {
            return new RpcError(
                RpcErrorCode.Internal,
                "the peering was deleted while it was being established; generate a new token"
            );
        }

        var established = peering.ToStored();
        established.State = PeeringState.Establishing;
        var secrets = new SecretsWriteRequest
        {
            PeerId = peering.ID,
            Establish = new() { ActiveStreamSecret = secret },
        };
        var written = await proposals.WritePeeringAsync(established, secrets, CancellationToken.None);

        // Do not return a no-leader error, because the request would be retried with a used peering token.
        return written.Error is { } lost
            ? new RpcError(
                RpcErrorCode.Internal,
                $"the token was accepted, but the result was not stored; generate a new token: {lost}"
            )
            : written;
    }

    private RpcResult<PeeringToken> ValidateToken(EstablishPeeringRequest request, Caller caller, Peering? present)
    {
        var rejection =
            PeeringRules.ValidateWrite(settings, caller, proposals)
            ?? PeeringRules.Validate(request.PeerName, request.Meta);
        if (rejection is not null || !PeeringToken.Decode(request.PeeringToken).TryGet(out var token, out rejection))
        {
            return rejection;
        }

        var fault =
            (token.CA ?? []).Select(ValidateRoot).FirstOrDefault(static it => it is not null)
            ?? token.Fault()
            ?? ValidateNoConflict(request, token, present);
        return fault is null ? token : RpcError.Invalid(fault);
    }

    private string? ValidateNoConflict(EstablishPeeringRequest request, PeeringToken token, Peering? present)
    {
        if (token.ServerName == PeeringRules.ServerName(store.View(), settings))
        {
            return $"cannot create a peering within the same cluster {GoQuote.Quote(token.ServerName)}. Refer to the `exported-services` documentation if you want to export between partitions without peering";
        }

        if (present is { IsDialer: false })
        {
            return $"cannot create peering with name: {GoQuote.Quote(request.PeerName)}; there is an existing peering expecting to be dialed";
        }

        return null;
    }

    private string? ValidateRoot(string root)
    {
        try
        {
            seams.Certificates.GetDetails(root);
            return null;
        }
        catch (CryptographicException unusable)
        {
            return $"peering token invalid CA: {unusable.Message}";
        }
    }

    private static PeeringDetails BuildRecord(EstablishPeeringRequest request, PeeringToken token, string id) =>
        new()
        {
            ID = id,
            Name = request.PeerName,
            State = "PENDING",
            PeerID = token.PeerID,
            PeerCAPems = token.CA,
            PeerServerName = token.ServerName,
            // A peering with server addresses is a dialer, so this field must not be empty.
            PeerServerAddresses = token.ServerAddresses is { Count: > 0 } named ? named : token.ManualServerAddresses,
            ManualServerAddresses = token.ManualServerAddresses,
            Remote = new()
            {
                Partition = token.Remote.Partition,
                Datacenter = token.Remote.Datacenter,
                Locality = token.Remote.Locality,
            },
        };
}
