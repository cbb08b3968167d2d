using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>Writes the CA configuration. An empty cluster ID keeps the stored one.</summary>
    public void SetCAConfiguration(StoredRecord<CAConfiguration> configuration)
    {
        var present = Schema.CAConfiguration.Find(_store, [])?.Value;
        if (configuration.Value.ClusterID.Length == 0 && present is not null)
        {
            configuration = configuration.With(configuration.Value with { ClusterID = present.ClusterID });
        }

        Schema.CAConfiguration.Put(_store, configuration.WithIndexes(present?.CreateIndex ?? Index, Index));
    }

    /// <summary>Writes the CA configuration if the stored ModifyIndex matches the argument's.</summary>
    public WriteOutcome SetCAConfigurationIfUnchanged(StoredRecord<CAConfiguration> configuration)
    {
        if (!HasCurrentIndex(configuration.Value))
        {
            return WriteOutcome.NotDone;
        }

        SetCAConfiguration(configuration);
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Replaces all root certificates if their last change was at the given index. Exactly one must be active.
    /// </summary>
    public WriteOutcome SetCARoots(IReadOnlyList<StoredRecord<CARoot>> roots, ulong modifyIndex)
    {
        if (roots.Count(root => root.Value.Active) != 1)
        {
            return WriteOutcome.Rejected("there must be exactly one active CA root");
        }

        if (IndexTable.Max(_store, IndexTable.CARoots) != modifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        var written = roots
            .Select(root =>
                root.WithIndexes(
                    Schema.CARoots.Find(_store, Schema.CARoots.GetKey(root))?.Value.CreateIndex ?? Index,
                    Index
                )
            )
            .ToList();
        Schema.CARoots.RemovePrefix(_store, []);
        written.ForEach(root => Schema.CARoots.Put(_store, root));
        IndexTable.Set(_store, IndexTable.CARoots, Index);
        return WriteOutcome.Done;
    }

    /// <summary>Replaces root certificates and configuration if both conditions hold; otherwise neither.</summary>
    public WriteOutcome SetCARootsAndConfiguration(
        IReadOnlyList<StoredRecord<CARoot>> roots,
        ulong rootsIndex,
        StoredRecord<CAConfiguration> configuration
    )
    {
        if (!HasCurrentIndex(configuration.Value))
        {
            return WriteOutcome.NotDone;
        }

        var outcome = SetCARoots(roots, rootsIndex);
        if (outcome.IsDone)
        {
            SetCAConfiguration(configuration);
        }

        return outcome;
    }

    /// <summary>Writes the state of the built-in CA, including its private key.</summary>
    public void SetCAProviderState(StoredRecord<CAProviderState> state) =>
        PutRecord(Schema.CAProviderStates, state, IndexTable.CAProviderStates);

    /// <summary>Deletes the built-in CA's state for an earlier configuration.</summary>
    public void DeleteCAProviderState(string id) =>
        RemoveRecord(Schema.CAProviderStates, Keys.Create(id), IndexTable.CAProviderStates);

    /// <summary>
    /// Allocates the next certificate serial number. The counter starts at the index of the provider's last change,
    /// because older certificates used such indexes as serial numbers.
    /// </summary>
    public ulong TakeCertificateSerial()
    {
        var next =
            (IndexTable.Find(_store, IndexTable.CASerial) ?? IndexTable.Max(_store, IndexTable.CAProviderStates)) + 1;
        IndexTable.Set(_store, IndexTable.CASerial, next);
        return next;
    }

    private bool HasCurrentIndex(CAConfiguration configuration) =>
        (Schema.CAConfiguration.Find(_store, [])?.Value.ModifyIndex ?? 0) == configuration.ModifyIndex;
}
