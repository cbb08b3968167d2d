using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// Joining an instance reads all of its checks, so it is done once, at the end of the entry. Until then the table of
/// instances has the right keys and services, but their nodes and checks may be old. Indexes move at once.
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
    /// A check of a service concerns that service, one of the node all services there. Once is enough for an entry.
    /// </summary>
    private void MoveServicesOfCheck(HealthCheck check)
    {
        if (check.ServiceID.Length == 0)
        {
            MoveServicesOfNode(check.Node, check.PeerName);
        }
        else if (
            JoinLater(check.Node, check.ServiceID, check.PeerName)
            && Schema.Services.Find(_store, Keys.Of(check.PeerName, check.Node, check.ServiceID)) is { } record
        )
        {
            MoveIndexes(record.Service);
        }
    }

    /// <summary>An instance was written.</summary>
    private void MoveService(ServiceRecord record)
    {
        MoveIndexes(record.Service);
        JoinLater(record.Node, record.Service.ID, record.Service.PeerName);
    }

    /// <summary>
    /// A node or its own checks changed. Once is enough for an entry: a service that is written later moves its own
    /// indexes.
    /// </summary>
    private void MoveServicesOfNode(string node, string peer)
    {
        if (JoinLater(node, service: null, peer))
        {
            Instances.ForgetNodeChecks(_store, node, peer);
            ServicesOfNode(node, peer).ForEach(record => MoveIndexes(record.Service));
        }
    }

    private void MoveIndexes(NodeService service)
    {
        IndexTable.Set(_store, IndexTable.OfService(service.Service, service.PeerName), Index);
        MoveKind(service.Kind, service.PeerName);
    }

    /// <returns>False if it was noted before.</returns>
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
                && Schema.Services.Find(_store, Keys.Of(peer, node, id)) is { } record
            )
            {
                Instances.Join(_store, record);
            }
        }
    }

    /// <summary>The key of an instance in lower case; without a service, all instances of the node.</summary>
    private sealed record Unjoined(string Node, string? Service, string Peer);
}
