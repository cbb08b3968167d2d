using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    private const string MissingNode = "Missing node registration";
    private const string SerfHealth = "serfHealth";

    /// <summary>
    /// Writes a node, which is identified by its ID if it has one, and otherwise by its name. A known ID with a new
    /// name renames the node, and deletes everything that was registered under the old name.
    /// </summary>
    public WriteOutcome EnsureNode(Node node)
    {
        // Snapshots do not contain the partition. If it were stored, a restored server would apply later writes
        // differently.
        node = node.Partition.Length == 0 ? node : node with { Partition = "" };
        var present = node.ID.Length == 0 ? null : NodeById(node.ID, node.PeerName);
        if (present is null || !NameCase.Same(present.Name, node.Name))
        {
            if (node.ID.Length > 0 && NameTakenBy(node, maySucceedNameless: present is null) is { } owner)
            {
                var whose = present is null ? "" : $" ({node.Address})";
                return WriteOutcome.Rejected(
                    $"Error while renaming Node ID: {GoQuote.Quote(node.ID)}{whose}: Node name {node.Name} is reserved"
                        + $" by node {owner.ID} with name {owner.Name} ({owner.Address})"
                );
            }

            if (present is not null)
            {
                DeleteNode(present.Name, present.PeerName);
            }
        }

        // A renamed node keeps its CreateIndex. Otherwise, the index comes from the existing node with this name.
        var previous = present ?? NodeByName(node.Name, node.PeerName);
        if (previous is not null && IsUnchanged(previous, node))
        {
            return WriteOutcome.Done;
        }

        Schema.Nodes.Put(_store, node with { CreateIndex = previous?.CreateIndex ?? Index, ModifyIndex = Index });
        IndexTable.SetScoped(_store, IndexTable.Nodes, node.PeerName, Index);
        IndexTable.Set(_store, IndexTable.ForNode(node.Name, node.PeerName), Index);
        MarkNodeServicesChanged(node.Name, node.PeerName);
        return WriteOutcome.Done;
    }

    /// <summary>
    /// Writes a node if the stored node with that name has the given ModifyIndex, regardless of its ID. Index 0
    /// requires that no such node exists.
    /// </summary>
    public WriteOutcome EnsureNodeIfUnchanged(Node node, ulong modifyIndex) =>
        IsAt(NodeByName(node.Name, node.PeerName)?.ModifyIndex, modifyIndex) ? EnsureNode(node) : WriteOutcome.NotDone;

    /// <summary>Deletes a node, if it exists, with its services, checks, coordinates and sessions.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="peer">The peer it was imported from; empty for our own.</param>
    public void DeleteNode(string name, string peer)
    {
        var node = NodeByName(name, peer);
        if (node is null)
        {
            return;
        }

        foreach (var service in ListServicesOnNode(name, peer))
        {
            DeleteService(name, service.Service.ID, peer);
        }

        foreach (var check in ListChecksOnNode(name, peer))
        {
            RemoveCheck(name, check.CheckID, peer);
        }

        if (peer.Length == 0)
        {
            if (Schema.Coordinates.RemovePrefix(_store, Keys.Create(name)) > 0)
            {
                IndexTable.Set(_store, IndexTable.Coordinates, Index);
            }

            EndSessionsOfNode(name);
        }

        Instances.ForgetNodeChecks(_store, name, peer);
        Schema.Nodes.Remove(_store, Keys.Create(peer, name));
        IndexTable.SetScoped(_store, IndexTable.Nodes, peer, Index);
        IndexTable.Remove(_store, IndexTable.ForNode(name, peer));
        IndexTable.Set(_store, IndexTable.NodeExtinction(peer), Index);
    }

    /// <summary>Deletes a node, by name and peer, if the stored ModifyIndex matches the argument's.</summary>
    public WriteOutcome DeleteNodeIfUnchanged(Node node)
    {
        if (NodeByName(node.Name, node.PeerName)?.ModifyIndex != node.ModifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        DeleteNode(node.Name, node.PeerName);
        return WriteOutcome.Done;
    }

    private Node? NodeByName(string name, string peer) => Schema.Nodes.Find(_store, Keys.Create(peer, name));

    private Node? NodeById(string id, string peer) => Schema.NodesById.Find(_store, Keys.Create(peer, id));

    /// <summary>
    /// A name that differs only in case does not count as a change. The stored spelling stays until another field
    /// changes.
    /// </summary>
    private bool IsUnchanged(Node present, Node node) =>
        present.Name == node.Name
            ? IsSame(present, node, UncomparedFields.Without)
            : NameCase.SameWhenFolded(present.Name, node.Name)
                && IsSame(present, node with { Name = present.Name }, UncomparedFields.Without);

    /// <summary>
    /// Returns another live node that already has the name, or null. A node whose Serf check is critical or missing can
    /// be replaced.
    /// </summary>
    private Node? NameTakenBy(Node node, bool maySucceedNameless)
    {
        var owner = NodeByName(node.Name, node.PeerName);
        if (owner is null || NameCase.Same(owner.ID, node.ID) || (owner.ID.Length == 0 && maySucceedNameless))
        {
            return null;
        }

        var serf = Schema.Checks.Find(_store, Keys.Create(owner.PeerName, owner.Name, SerfHealth));
        return serf is null || serf.Status == HealthStatus.Critical ? null : owner;
    }
}
