using Praetor.Foundation.Text;
using Praetor.Model.Protos;
using Praetor.State.Tables;
using Praetor.State.Watches;

namespace Praetor.State;

// Every message that these queries return is a copy, which the caller may change.
public sealed partial class StateView
{
    /// <summary>All peerings, also the inactive ones, sorted by name.</summary>
    public Indexed<IReadOnlyList<Peering>> Peerings(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.Peerings);
        var peerings = ToList(Schema.Peerings.Prefix(_view, [])).Select(static it => it.Copy());
        return new(
            IndexTable.Max(_view, IndexTable.Peerings),
            [.. peerings.OrderBy(static it => it.Name, StringComparer.Ordinal)]
        );
    }

    /// <summary>
    /// Finds a peering by name, ignoring case. Returns its ModifyIndex, or the table's index if it does not exist.
    /// </summary>
    public Indexed<Peering?> PeeringByName(WatchSet? watch, string name)
    {
        // Copy only the match, because a failover to a sameness group calls this for each member.
        WatchIndex(watch, IndexTable.Peerings);
        var peering = ToList(Schema.Peerings.Prefix(_view, []))
            .Find(stored => NameCase.Same(stored.ReadText(static it => it.Name), name))
            ?.Copy();
        return new(peering?.ModifyIndex ?? IndexTable.Max(_view, IndexTable.Peerings), peering);
    }

    /// <summary>
    /// The peering with the ID that this cluster has given it. The index is as for <see cref="PeeringByName"/>.
    /// </summary>
    public Indexed<Peering?> PeeringById(WatchSet? watch, string id)
    {
        var key = Keys.Create(id);
        watch?.AddKey(this, Schema.Peerings.Tree, key);
        var peering = Schema.Peerings.Find(_view, key)?.Copy();
        return new(peering?.ModifyIndex ?? IndexTable.Max(_view, IndexTable.Peerings), peering);
    }

    /// <summary>The secrets of the peering with the ID; null if it has none. They have no index.</summary>
    public PeeringSecrets? FindPeeringSecrets(WatchSet? watch, string id)
    {
        var key = Keys.Create(id);
        watch?.AddKey(this, Schema.PeeringSecrets.Tree, key);
        return Schema.PeeringSecrets.Find(_view, key)?.Copy();
    }

    /// <summary>
    /// Finds a peer's trust bundle. Returns its ModifyIndex, or the table's index if it does not exist.
    /// </summary>
    public Indexed<PeeringTrustBundle?> TrustBundle(WatchSet? watch, string peer)
    {
        var key = Keys.Create(peer);
        watch?.AddKey(this, Schema.PeeringTrustBundles.Tree, key);
        var bundle = Schema.PeeringTrustBundles.Find(_view, key)?.Copy();
        return new(bundle?.ModifyIndex ?? IndexTable.Max(_view, IndexTable.PeeringTrustBundles), bundle);
    }

    /// <summary>The root certificates of all peers, sorted by the peer's name.</summary>
    public Indexed<IReadOnlyList<PeeringTrustBundle>> TrustBundles(WatchSet? watch)
    {
        WatchIndex(watch, IndexTable.PeeringTrustBundles);
        return new(
            IndexTable.Max(_view, IndexTable.PeeringTrustBundles),
            ToList(Schema.PeeringTrustBundles.Prefix(_view, [])).ConvertAll(static it => it.Copy())
        );
    }
}
