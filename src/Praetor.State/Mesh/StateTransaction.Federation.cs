using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Writes a datacenter's federation state. In the primary datacenter, PrimaryModifyIndex is set to this log entry's
    /// index. Secondary datacenters keep the replicated value.
    /// </summary>
    public void SetFederationState(StoredRecord<FederationState> state) =>
        PutRecord(
            Schema.FederationStates,
            state.Value.PrimaryModifyIndex == 0 ? state.With(state.Value with { PrimaryModifyIndex = Index }) : state,
            IndexTable.FederationStates
        );

    public void DeleteFederationState(string datacenter) =>
        RemoveRecord(Schema.FederationStates, Keys.Create(datacenter), IndexTable.FederationStates);
}
