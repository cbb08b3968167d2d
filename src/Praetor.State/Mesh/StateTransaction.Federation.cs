using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Writes what is known of the gateways of a datacenter. In the primary datacenter the state has no primary index
    /// yet, and gets that of this entry; the others replicate it.
    /// </summary>
    public void SetFederationState(StoredRecord<FederationState> state) =>
        PutRecord(
            Schema.FederationStates,
            state.Value.PrimaryModifyIndex == 0 ? state.With(state.Value with { PrimaryModifyIndex = Index }) : state,
            IndexTable.FederationStates
        );

    /// <summary>Deletes what is known of the gateways of a datacenter.</summary>
    public void DeleteFederationState(string datacenter) =>
        RemoveRecord(Schema.FederationStates, Keys.Of(datacenter), IndexTable.FederationStates);
}
