using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Writes a node check or a service check. The node must exist. A critical check invalidates the sessions that
    /// depend on it.
    /// </summary>
    public WriteOutcome EnsureCheck(HealthCheck check)
    {
        if (check.CheckID.Length == 0)
        {
            return WriteOutcome.Rejected(
                "failed health check lookup: index error: object is missing a value for this index"
            );
        }

        var peer = check.PeerName;
        var node = NodeByName(check.Node, peer);
        if (node is null)
        {
            return WriteOutcome.Rejected(MissingNode);
        }

        var key = Keys.Create(peer, check.Node, check.CheckID);
        var present = Schema.Checks.Find(_store, key);
        var written = check with
        {
            Status = check.Status.Length == 0 ? HealthStatus.Critical : check.Status,
            CreateIndex = present?.CreateIndex ?? Index,
            ModifyIndex = Index,
        };
        if (written.ServiceID.Length > 0)
        {
            var service = Schema.Services.Find(_store, Keys.Create(peer, check.Node, written.ServiceID));
            if (service is null)
            {
                return WriteOutcome.Rejected("Missing service registration");
            }

            written = written with { ServiceName = service.Service.Service, ServiceTags = service.Service.Tags };
        }

        if (written.Status == HealthStatus.Critical && peer.Length == 0)
        {
            EndSessionsOfCheck(written.Node, written.CheckID, "is critical");
        }

        // A node name that differs only in case does not count as a change.
        if (
            present is not null
            && IsSame(
                present,
                present.Node == written.Node ? written : written with { Node = present.Node },
                UncomparedFields.Without
            )
        )
        {
            return WriteOutcome.Done;
        }

        PutCheck(written);
        if (present is not null && !NameCase.Same(present.ServiceID, written.ServiceID))
        {
            MarkCheckedServicesChanged(present);
        }

        return WriteOutcome.Done;
    }

    /// <summary>Stores a check as it is, and advances the indexes of the queries that return it.</summary>
    private void PutCheck(HealthCheck check)
    {
        Schema.Checks.Put(_store, check);
        IndexTable.SetScoped(_store, IndexTable.Checks, check.PeerName, Index);
        MarkCheckedServicesChanged(check);
    }

    /// <summary>Writes a check if its ModifyIndex matches. Index 0 requires that the check does not exist.</summary>
    public WriteOutcome EnsureCheckIfUnchanged(HealthCheck check, ulong modifyIndex)
    {
        var present = Schema.Checks.Find(_store, Keys.Create(check.PeerName, check.Node, check.CheckID));
        return IsAt(present?.ModifyIndex, modifyIndex) ? EnsureCheck(check) : WriteOutcome.NotDone;
    }

    /// <summary>Deletes a check, if it exists, and invalidates the sessions that depend on it.</summary>
    /// <param name="node">The name of its node.</param>
    /// <param name="id">Its ID on the node.</param>
    /// <param name="peer">The peer it was imported from; empty for our own.</param>
    public void DeleteCheck(string node, string id, string peer)
    {
        if (RemoveCheck(node, id, peer) is { } check)
        {
            MarkCheckedServicesChanged(check);
        }
    }

    /// <summary>Deletes a check if the stored ModifyIndex matches the argument's.</summary>
    public WriteOutcome DeleteCheckIfUnchanged(HealthCheck check)
    {
        if (View.FindCheck(check.Node, check.CheckID, check.PeerName)?.ModifyIndex != check.ModifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        DeleteCheck(check.Node, check.CheckID, check.PeerName);
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Deletes a check without joining its instances again, for callers that delete those too. Null if there was none.
    /// </summary>
    private HealthCheck? RemoveCheck(string node, string id, string peer)
    {
        var check = Schema.Checks.Remove(_store, Keys.Create(peer, node, id));
        if (check is null)
        {
            return null;
        }

        IndexTable.SetScoped(_store, IndexTable.Checks, peer, Index);
        if (check.ServiceID.Length == 0)
        {
            // Consul was observed to advance this index even if the node has no services.
            IndexTable.SetScoped(_store, IndexTable.Services, peer, Index);
        }

        if (peer.Length == 0)
        {
            EndSessionsOfCheck(node, id, "was deregistered");
        }

        return check;
    }

    private List<HealthCheck> ListChecksOnNode(string node, string peer) =>
        StateView.ToList(Schema.Checks.Prefix(_store, Keys.Create(peer, node)));

    private List<HealthCheck> ListChecksForService(string node, string service, string peer) =>
        StateView.ToList(Schema.ChecksByService.Prefix(_store, Keys.Create(peer, node, service)));
}
