using Praetor.Foundation;
using Praetor.Model.Encoded;
using Praetor.Model.Operations;
using Praetor.Model.Protos;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Applies the peering commands, which are protobuf messages.</summary>
internal static class PeeringCommands
{
    public static WriteOutcome Apply(StateTransaction transaction, MessageType type, ReadOnlySpan<byte> request)
    {
        switch (type)
        {
            case MessageType.PeeringWrite:
                var write = ProtobufMessages.Decode<PeeringWriteRequest>(request);
                var outcome = transaction.SetPeering(write.Peering ?? new());
                return outcome.IsDone && write.SecretsRequest is { } secrets
                    ? WriteSecrets(transaction, secrets)
                    : outcome;
            case MessageType.PeeringDelete:
                return transaction.DeletePeering(ProtobufMessages.Decode<PeeringDeleteRequest>(request).Name);
            case MessageType.PeeringTerminateByID:
                transaction.TerminatePeering(ProtobufMessages.Decode<PeeringTerminateByIDRequest>(request).Id);
                return WriteOutcome.Done;
            case MessageType.PeeringTrustBundleWrite:
                transaction.SetPeeringTrustBundle(
                    ProtobufMessages.Decode<PeeringTrustBundleWriteRequest>(request).Bundle ?? new()
                );
                return WriteOutcome.Done;
            case MessageType.PeeringTrustBundleDelete:
                transaction.DeletePeeringTrustBundle(
                    ProtobufMessages.Decode<PeeringTrustBundleDeleteRequest>(request).Name
                );
                return WriteOutcome.Done;
            case MessageType.PeeringSecretsWrite:
                return WriteSecrets(transaction, ProtobufMessages.Decode<SecretsWriteRequest>(request));
            default:
                throw new InvariantException($"{type} is no command of peerings.");
        }
    }

    private static WriteOutcome WriteSecrets(StateTransaction transaction, SecretsWriteRequest request)
    {
        if (request.GenerateToken is { } generated)
        {
            transaction.OfferEstablishmentSecret(request.PeerId, generated.EstablishmentSecret);
        }
        else if (request.ExchangeSecret is { } exchanged)
        {
            return transaction.ExchangePeeringSecret(
                request.PeerId,
                exchanged.EstablishmentSecret,
                exchanged.PendingStreamSecret
            );
        }
        else if ((request.PromotePending?.ActiveStreamSecret ?? request.Establish?.ActiveStreamSecret) is { } active)
        {
            transaction.ActivatePeeringSecret(request.PeerId, active);
        }

        return WriteOutcome.Done;
    }
}
