using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// Joining an instance with its node and checks is expensive, so it is deferred to the end of the log entry. Until
/// then, the instance table has current keys and services, but may have old nodes and checks. Indexes advance
/// immediately.
/// </summary>
public sealed partial class StateTransaction
{
    private static readonly Comparer<Unjoined> UnjoinedOrder = Comparer<Unjoined>.Create(
        static (left, right) =>
            string.CompareOrdinal(left.Peer, right.Peer) is not 0 and var peers ? peers
            : string.CompareOrdinal(left.Node, right.Node) is not 0 and var nodes ? nodes
            : string.CompareOrdinal(left.Service, right.Service)
    );

    private SortedSet<Unjoined>? _unjoined;

    /// <summary>
    /// Marks a check's service as changed, once per log entry. A node check affects all services on the node.
    /// </summary>
    private void MarkCheckedServicesChanged(HealthCheck check)
    {
        if (check.ServiceID.Length == 0)
        {
            MarkNodeServicesChanged(check.Node, check.PeerName);
        }
        else if (
            JoinLater(check.Node, check.ServiceID, check.PeerName)
            && Schema.Services.Find(_store, Keys.Create(check.PeerName, check.Node, check.ServiceID)) is { } record
        )
        {
            AdvanceServiceIndexes(record.Service);
        }
    }

    /// <summary>Advances the indexes of a written instance, and schedules its join.</summary>
    private void MarkInstanceChanged(ServiceRecord record)
    {
        AdvanceServiceIndexes(record.Service);
        JoinLater(record.Node, record.Service.ID, record.Service.PeerName);
    }

    /// <summary>
    /// Marks all services on a node as changed. Once per log entry is enough, because a service that is written later
    /// advances its own indexes.
    /// </summary>
    private void MarkNodeServicesChanged(string node, string peer)
    {
        if (JoinLater(node, service: null, peer))
        {
            Instances.ForgetNodeChecks(_store, node, peer);
            ListServicesOnNode(node, peer).ForEach(record => AdvanceServiceIndexes(record.Service));
        }
    }

    private void AdvanceServiceIndexes(NodeService service)
    {
        IndexTable.Set(_store, IndexTable.ForService(service.Key), Index);
        AdvanceKindIndex(service.Kind, service.PeerName);
    }

    /// <returns>False if the join was already scheduled.</returns>
    private bool JoinLater(string node, string? service, string peer) =>
        (_unjoined ??= new(UnjoinedOrder)).Add(
            new Unjoined(NameCase.Lower(node), service is null ? null : NameCase.Lower(service), NameCase.Lower(peer))
        );

    private void JoinInstances()
    {
        if (_unjoined is null)
        {
            return;
        }

        foreach (var unjoined in _unjoined)
        {
            var (node, id, peer) = unjoined;
            if (id is null)
            {
                Instances.JoinAll(_store, node, peer);
            }
            else if (
                !_unjoined.Contains(unjoined with { Service = null })
                && Schema.Services.Find(_store, Keys.Create(peer, node, id)) is { } record
            )
            {
                Instances.Join(_store, record);
            }
        }
    }

    /// <summary>The lower-case key of an instance. A null service means all instances on the node.</summary>
    private sealed record Unjoined(string Node, string? Service, string Peer);
}
