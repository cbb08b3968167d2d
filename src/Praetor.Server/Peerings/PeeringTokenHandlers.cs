using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Operations;
using Praetor.Model.Peerings;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.PeerStreams;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Peerings;

/// <summary>
/// The acceptor's side of establishing a peering. It generates a peering token, and exchanges the token's single-use
/// secret for the stream secret.
/// </summary>
internal sealed partial class PeeringTokenHandlers(
    StateStore store,
    Proposals proposals,
    ServerSettings settings,
    IIdSource ids,
    ILogger<PeeringTokenHandlers> logger
)
{
    // An unknown peering gets the same error, so that a caller without the secret learns nothing.
    private static readonly RpcError WrongSecret = new(
        RpcErrorCode.PeeringTokenRejected,
        WellKnownErrors.WrongEstablishmentSecret
    );

    public void AddTo(MethodTable table)
    {
        table.Add(PeeringMethods.GenerateToken, ServedBy.Leader, GenerateAsync);
        table.Add(PeeringMethods.ExchangeSecret, ServedBy.Leader, ExchangeAsync, resolvesToken: false);
    }

    private async ValueTask<RpcResult<PeeringTokenReply>> GenerateAsync(
        PeeringTokenRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var view = store.View();
        if ((PeeringRules.ValidateWrite(settings, caller, proposals) ?? Validate(request, view)) is { } fault)
        {
            return fault;
        }

        // Another token for the same peering keeps the record and any open stream.
        var peering =
            view.PeeringByName(null, request.PeerName).Value
            ?? new PeeringDetails
            {
                ID = ids.NewUuid(),
                Name = request.PeerName,
                Meta = request.Meta,
            }.ToStored();
        peering.State = PeeringState.Pending;
        AllowedNetworks.Update(peering, request.Meta);
        var secret = ids.NewUuid();
        var offer = new SecretsWriteRequest
        {
            PeerId = peering.Id,
            GenerateToken = new() { EstablishmentSecret = secret },
        };
        if ((await proposals.WritePeeringAsync(peering, offer, cancellationToken)).Error is { } error)
        {
            // Another request has created the peering meanwhile.
            return store.View().PeeringByName(null, peering.Name).Value is { } other && other.Id != peering.Id
                ? await GenerateAsync(request, caller, cancellationToken)
                : error;
        }

        if (PeeringToken.Validate(request.ServerExternalAddresses ?? []) is not null)
        {
            LogInvalidExternalAddress(logger, request.PeerName);
        }

        return PeerAddresses.ForToken(view).TryGet(out var addresses, out var unreachable)
            ? new PeeringTokenReply { PeeringToken = BuildToken(request, view, offer, addresses).Encode() }
            : unreachable;
    }

    private RpcError? Validate(PeeringTokenRequest request, StateView view) =>
        PeeringRules.Validate(request.PeerName, request.Meta) ?? ValidateCluster(request, view);

    private RpcError? ValidateCluster(PeeringTokenRequest request, StateView view)
    {
        if (!settings.IsMeshEnabled)
        {
            return RpcError.Invalid(
                "connect.enabled must be set to true in the server's configuration when generating peering tokens"
            );
        }

        if (!settings.HasGrpcTls)
        {
            return RpcError.Invalid("TLS for gRPC must be enabled when generating peering tokens");
        }

        if (view.CARoots(null).ActiveRootID.Length == 0)
        {
            return RpcError.CANotInitialized;
        }

        if (view.PeeringByName(null, request.PeerName).Value is { IsDialer: true })
        {
            return RpcError.Invalid(
                $"cannot create peering with name: {GoQuote.Quote(request.PeerName)}; there is already an established peering"
            );
        }

        return null;
    }

    private PeeringToken BuildToken(
        PeeringTokenRequest request,
        StateView view,
        SecretsWriteRequest offer,
        IReadOnlyList<string> addresses
    ) =>
        new()
        {
            CA = [.. (view.CARoots(null).Roots ?? []).Select(static root => root.RootCert.TrimEnd('\n') + '\n')],
            ManualServerAddresses = request.ServerExternalAddresses is { Count: > 0 } manual ? manual : null,
            ServerAddresses = addresses,
            ServerName = PeeringRules.ServerName(view, settings),
            PeerID = offer.PeerId,
            EstablishmentSecret = offer.GenerateToken.EstablishmentSecret,
            Remote = new() { Datacenter = settings.Datacenter, Locality = settings.Locality },
        };

    /// <summary>
    /// Exchanges the token's secret for a stream secret. The state machine checks the secret again, so only one of two
    /// concurrent callers with the same token succeeds.
    /// </summary>
    private async ValueTask<RpcResult<ExchangedSecret>> ExchangeAsync(
        ExchangeSecretCall request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (!settings.IsPeeringEnabled || !proposals.HasNewestState)
        {
            return settings.IsPeeringEnabled ? RpcError.NoLeader : PeeringRules.Disabled;
        }

        var view = store.View();
        var offered = view.FindPeeringSecrets(null, request.PeerID)?.Establishment?.Secret;
        if (
            !SecretText.Matches(request.EstablishmentSecret, offered)
            || view.PeeringById(null, request.PeerID).Value is not { IsActive: true } peering
        )
        {
            return WrongSecret;
        }

        var secret = ids.NewUuid();
        var exchange = new SecretsWriteRequest
        {
            PeerId = peering.Id,
            ExchangeSecret = new() { EstablishmentSecret = request.EstablishmentSecret, PendingStreamSecret = secret },
        };
        var result = await proposals.ProposeMessageAsync(MessageType.PeeringSecretsWrite, exchange, cancellationToken);
        return result.Error switch
        {
            null => new ExchangedSecret { StreamSecret = secret },
            { Code: RpcErrorCode.Invalid } => WrongSecret,
            var error => error,
        };
    }

    [LoggerMessage(
        LogLevel.Warning,
        "The peer will reject the new peering token, because an address in ServerExternalAddresses is not of the form HOST:PORT. Generate the token again: peer={Peer}"
    )]
    private static partial void LogInvalidExternalAddress(ILogger logger, string peer);
}
