using Praetor.Foundation.Text;
using Praetor.Model.Encoded;
using Praetor.Model.Protos;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Writes a peering. An unset state or remote keeps its stored value. A deleted or terminated peering loses its
    /// secrets.
    /// </summary>
    /// <returns>Not done if it repeats a deletion or termination.</returns>
    public WriteOutcome SetPeering(Peering peering)
    {
        var present = PeeringByName(peering.Name);
        if (CheckPeeringWrite(present, peering) is { IsDone: false } rejected)
        {
            return rejected;
        }

        peering = peering.Clone();
        if (peering.State == PeeringState.Undefined)
        {
            peering.State = present?.State ?? PeeringState.Pending;
        }

        if (peering.Remote?.CalculateSize() is null or 0 && present?.Remote is { } remote)
        {
            peering.Remote = remote;
        }

        PutPeering(peering);
        if (!peering.IsActive)
        {
            Schema.PeeringSecrets.Remove(_store, Keys.Create(peering.Id));
        }

        return WriteOutcome.Done;
    }

    /// <summary>Deletes the peering with the name, if it exists. Fails if the peering is active.</summary>
    public WriteOutcome DeletePeering(string name)
    {
        if (PeeringByName(name) is not { } peering)
        {
            return WriteOutcome.Done;
        }

        if (peering.IsActive)
        {
            return WriteOutcome.Rejected("cannot delete a peering without first marking for deletion");
        }

        Schema.Peerings.Remove(_store, Keys.Create(peering.Id));
        Schema.PeeringSecrets.Remove(_store, Keys.Create(peering.Id));
        IndexTable.Set(_store, IndexTable.Peerings, Index);
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Marks a peering as terminated by the peer. The peering and its secrets stay until it is deleted here.
    /// </summary>
    public void TerminatePeering(string id)
    {
        if (Schema.Peerings.Find(_store, Keys.Create(id))?.Copy() is { } peering)
        {
            peering.State = PeeringState.Terminated;
            PutPeering(peering);
        }
    }

    /// <summary>Writes a peer's trust bundle, and copies its root certificates into the peering.</summary>
    public void SetPeeringTrustBundle(PeeringTrustBundle bundle)
    {
        var present = Schema.PeeringTrustBundles.Find(_store, Keys.Create(bundle.PeerName))?.Copy();
        Schema.PeeringTrustBundles.Put(
            _store,
            new(new PeeringTrustBundle(bundle) { CreateIndex = present?.CreateIndex ?? Index, ModifyIndex = Index })
        );
        IndexTable.Set(_store, IndexTable.PeeringTrustBundles, Index);
        if (PeeringByName(bundle.PeerName) is { } peering)
        {
            peering.PeerCaPems.Clear();
            peering.PeerCaPems.AddRange(bundle.RootPems);
            PutPeering(peering);
        }
    }

    /// <summary>Deletes the root certificates of a peer, if there are any.</summary>
    public void DeletePeeringTrustBundle(string peer) =>
        RemoveRecord(Schema.PeeringTrustBundles, Keys.Create(peer), IndexTable.PeeringTrustBundles);

    /// <summary>
    /// Stores the secret with which the peer may establish the peering. It replaces any unused establishment secret.
    /// </summary>
    public void OfferEstablishmentSecret(string peering, string secret) =>
        ChangePeeringSecrets(peering, secrets => secrets.Establishment = new() { Secret = secret });

    /// <summary>
    /// Exchanges the establishment secret for a pending stream secret. Fails if the establishment secret does not
    /// match.
    /// </summary>
    public WriteOutcome ExchangePeeringSecret(string peering, string establishment, string pending)
    {
        var offered = Schema.PeeringSecrets.Find(_store, Keys.Create(peering))?.Copy().Establishment?.Secret;
        if (offered != establishment)
        {
            return WriteOutcome.Rejected("invalid establishment secret");
        }

        ChangePeeringSecrets(
            peering,
            secrets =>
            {
                secrets.Establishment = null;
                (secrets.Stream ??= new()).Pending = pending;
            }
        );
        return WriteOutcome.Done;
    }

    /// <summary>Makes a stream secret active, and clears the pending secret.</summary>
    public void ActivatePeeringSecret(string peering, string secret) =>
        ChangePeeringSecrets(peering, secrets => secrets.Stream = new() { Active = secret });

    /// <summary>Checks whether a peering may be created, or may replace the stored peering with its name.</summary>
    private static WriteOutcome CheckPeeringWrite(Peering? present, Peering peering)
    {
        if (present is null)
        {
            return peering.IsActive
                ? WriteOutcome.Done
                : WriteOutcome.Rejected("cannot create a new peering marked for deletion");
        }

        var (dialed, dials) = (present.IsDialer, peering.IsDialer);
        if (dialed != dials)
        {
            return WriteOutcome.Rejected(
                $"Cannot switch peering dialing mode from {(dials ? "false to true" : "true to false")}"
            );
        }

        if (present.Id is var id && id != peering.Id)
        {
            var name = GoQuote.Quote(peering.Name);
            return WriteOutcome.Rejected(
                $"A peering already exists with the name {name} and a different ID {GoQuote.Quote(id)}"
            );
        }

        return (present.State, peering.State) switch
        {
            (PeeringState.Deleting, PeeringState.Deleting or PeeringState.Terminated) => WriteOutcome.NotDone,
            (PeeringState.Deleting, _) => WriteOutcome.Rejected("cannot write to peering that is marked for deletion"),
            _ => WriteOutcome.Done,
        };
    }

    /// <summary>Sets the indexes in the message, which must be the caller's own copy, and stores it.</summary>
    private void PutPeering(Peering peering)
    {
        peering.Meta.SortBy(static pair => pair.Key);
        peering.CreateIndex = Schema.Peerings.Find(_store, Keys.Create(peering.Id))?.Copy().CreateIndex ?? Index;
        peering.ModifyIndex = Index;
        Schema.Peerings.Put(_store, new(peering));
        IndexTable.Set(_store, IndexTable.Peerings, Index);
    }

    private void ChangePeeringSecrets(string peering, Action<PeeringSecrets> change)
    {
        var secrets = Schema.PeeringSecrets.Find(_store, Keys.Create(peering))?.Copy() ?? new() { PeerId = peering };
        change(secrets);
        Schema.PeeringSecrets.Put(_store, new(secrets));
    }

    private Peering? PeeringByName(string name)
    {
        foreach (var stored in Schema.Peerings.Prefix(_store, []))
        {
            if (NameCase.Same(stored.ReadText(static it => it.Name), name))
            {
                return stored.Copy();
            }
        }

        return null;
    }
}
