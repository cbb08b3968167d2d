using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// Computes the log entries that make a service's imported instances match what the peer has sent. The entries are
/// ordinary Consul registrations and deregistrations, so every server can apply them. Pure.
/// </summary>
internal sealed class ImportPlan
{
    private readonly StateView _view;
    private readonly string _peer;

    public ImportPlan(StateView view, ServiceKey service, IReadOnlyList<ImportedInstance> wanted)
    {
        (_view, _peer) = (view, service.Peer);
        var stale = new SortedDictionary<string, CheckServiceNode>(StringComparer.Ordinal);
        foreach (var instance in view.CheckServiceNodes(null, service).Value)
        {
            stale[BuildKey(instance.Node, instance.Service)] = instance;
        }

        // Add before removing, so that a service never appears empty while all of its instances are replaced.
        var nodes = new HashSet<string>(NameCase.Comparer);
        foreach (var instance in wanted)
        {
            stale.Remove(BuildKey(instance.Node, instance.Service), out var stored);
            Ensure(instance, stored, isFirstOnNode: nodes.Add(instance.Node.Name));
        }

        Remove(stale.Values, nodes);
    }

    /// <summary>
    /// Each is a <see cref="RegisterRequest"/> or a <see cref="DeregisterRequest"/>; they are applied in this order.
    /// </summary>
    public List<WriteRequest> Entries { get; } = [];

    /// <summary>
    /// How many additional stored instances the entries touch. A change to a node touches all of its instances.
    /// </summary>
    public int Visits { get; private set; }

    private static string BuildKey(Node? node, NodeService? service) =>
        NameCase.Lower($"{node?.Name.Length}:{node?.Name}{service?.ID}");

    private void Ensure(ImportedInstance wanted, CheckServiceNode? stored, bool isFirstOnNode)
    {
        var (node, service, checks) = wanted;
        if (stored is null && _view.FindService(node.Name, service.ID, _peer) is not null)
        {
            // The instance belonged to another service, whose checks must be removed.
            Entries.Add(Removal(node.Name) with { ServiceID = service.ID });
        }

        var storedChecks = stored?.Checks ?? [];
        foreach (var gone in storedChecks.Where(it => !checks.Any(check => NameCase.Same(check.CheckID, it.CheckID))))
        {
            Entries.Add(Removal(node.Name) with { CheckID = gone.CheckID });
        }

        var isNodeChanged = isFirstOnNode && !IsStored(node);
        var isServiceChanged =
            stored?.Service is not { } present
            || !ExportedInstances.WithoutVirtualAddress(present).SameContent(service);
        var changedChecks = checks.Where(check => !storedChecks.Any(check.SameContent)).ToList();
        Visits += isNodeChanged ? _view.ServiceCountOn(node.Name, _peer) : 0;
        if (isNodeChanged || isServiceChanged || changedChecks.Count > 0)
        {
            Entries.Add(
                new RegisterRequest
                {
                    Datacenter = node.Datacenter,
                    ID = node.ID,
                    Node = node.Name,
                    Address = node.Address,
                    TaggedAddresses = node.TaggedAddresses,
                    NodeMeta = node.Meta,
                    Locality = node.Locality,
                    PeerName = _peer,
                    // Include an unchanged service too, because a node that takes another node's ID loses its
                    // instances.
                    Service = service,
                    // Omit the tags, because the state store copies them from the instance to each check. Repeating
                    // them would multiply the bytes that a peer can write to the log.
                    Checks = checks.Count > 0 ? [.. checks.Select(static it => it with { ServiceTags = null })] : null,
                }
            );
        }
    }

    private bool IsStored(Node node) => node.SameContent(_view.FindNodeByName(node.Name, node.PeerName));

    /// <summary>
    /// Removes a node together with its last instances in one log entry, because a new leader would not know about an
    /// empty node.
    /// </summary>
    private void Remove(IEnumerable<CheckServiceNode> stale, HashSet<string> keptNodes)
    {
        foreach (var onNode in stale.GroupBy(static it => it.Node?.Name ?? "", NameCase.Comparer))
        {
            var (node, count) = (onNode.Key ?? "", onNode.Count());
            if (!keptNodes.Contains(node) && _view.ServiceCountOn(node, _peer, countMax: count + 1) == count)
            {
                Entries.Add(Removal(node));
                Visits += count;
            }
            else
            {
                Entries.AddRange(onNode.Select(it => Removal(node) with { ServiceID = it.Service?.ID ?? "" }));
            }
        }
    }

    private DeregisterRequest Removal(string node) => new() { Node = node, PeerName = _peer };
}
