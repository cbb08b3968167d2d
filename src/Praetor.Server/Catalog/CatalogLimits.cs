using System.Text;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>
/// Limits what registrations and transactions make the state hold and copy. The leader asks before it proposes, from any thread. A write is
/// measured together with the earlier writes to its node that are not applied yet, and only by records that its token may write: a verdict
/// reveals nothing hidden, and one service cannot use up the room of another.
/// </summary>
internal sealed class CatalogLimits(StateStore store, long memoryBytes)
{
    // A change of a node visits all its instances and checks. Five times an external node with 5,000 instances that have a check each.
    private const int RecordsMax = 50_000;

    // Each upstream costs the loop that applies the log time, and the server port takes requests of 64 MiB. Eight times the body of an HTTP request.
    private const long ServiceBytesMax = 4 * 1024 * 1024;

    // Of one request: with long names they take that loop up to a fifth of a second.
    private const int ChecksMax = 2000;

    // Each instance repeats its node. The most metadata that an agent accepts takes 85 KiB.
    private const long NodeBytesMax = 128 * 1024;

    private readonly CatalogQuota _ofServices = CatalogQuota.OfServices(store, memoryBytes);
    private readonly CatalogQuota _ofNodes = CatalogQuota.OfNodes(store);

    // Guards _unapplied, whose arrays are replaced and never changed. Its size is bounded by the budget of requests.
    private readonly Lock _gate = new();
    private readonly Dictionary<string, NodeWrite[]> _unapplied = new(NameCase.Comparer);

    /// <summary>Measures a request whose rights are checked. The caller disposes the result when the entry is applied, or will not be proposed.</summary>
    /// <param name="services">The instances that it writes.</param>
    /// <param name="checks">The checks that it writes.</param>
    /// <param name="rights">The rights of its token.</param>
    /// <param name="nodes">The nodes that it changes.</param>
    public Admission Admit(
        IEnumerable<(string Node, NodeService Service)> services,
        IEnumerable<HealthCheck> checks,
        Authorizer rights,
        params IEnumerable<Node> nodes
    )
    {
        var writes = NodeWrite.Of(store.View(), services, checks);
        var unapplied = writes.Select(Add).ToList();

        // Taken last: a write that was no longer among the unapplied ones is in this view.
        var view = store.View();
        var (bytesLeft, fault) = (CheckCopies.BytesMax, (string?)null);
        foreach (var ofNode in unapplied)
        {
            fault ??= FaultOfChecks(view, ofNode, rights, ref bytesLeft) ?? FaultOfCount(view, ofNode, rights);
        }

        fault ??= rights.AllowsEverything ? null : FaultOfLength(view, services, checks) ?? FaultOfNodes(nodes);
        var growth =
            fault is null && !rights.AllowsEverything ? CatalogGrowth.Of(view, services, checks) : CatalogGrowth.None;
        var (ofServices, ofNodes) = (_ofServices.Reserve(growth.OfServices), _ofNodes.Reserve(growth.OfNodes));
        return new Admission(fault ?? ofServices ?? ofNodes, Release);

        void Release()
        {
            _ofServices.Release(growth.OfServices);
            _ofNodes.Release(growth.OfNodes);
            foreach (var write in writes)
            {
                Remove(write);
            }
        }
    }

    private static string? FaultOfLength(
        StateView view,
        IEnumerable<(string Node, NodeService Service)> services,
        IEnumerable<HealthCheck> checks
    ) =>
        services.Sum(it => WireRecords.LengthOf(it.Service) + AddressBytesOf(view, it.Service)) > ServiceBytesMax
            ? $"The services of one request are longer than {ServiceBytesMax} bytes"
        : checks.Count() > ChecksMax ? $"One request cannot have more than {ChecksMax} checks"
        : null;

    /// <summary>An instance of a terminating gateway is stored with an address for each service of its entry, which is about as long as those.</summary>
    private static int AddressBytesOf(StateView view, NodeService service) =>
        service.Kind == ServiceKinds.TerminatingGateway
        && view.ConfigEntry(null, ConfigEntryKinds.TerminatingGateway, service.Service).Value is { } entry
            ? entry.Content.Encoded.Length
            : 0;

    private static string? FaultOfNodes(IEnumerable<Node> nodes) =>
        nodes.FirstOrDefault(static it => it.HeapBytes() > NodeBytesMax) is { } node
            ? $"The addresses and metadata of node {GoQuote.Quote(node.Name)} would take more than {NodeBytesMax} bytes"
            : null;

    /// <returns>The unapplied writes to the node, the given one last.</returns>
    private NodeWrite[] Add(NodeWrite write)
    {
        lock (_gate)
        {
            return _unapplied[write.Node] = [.. _unapplied.GetValueOrDefault(write.Node, []), write];
        }
    }

    private void Remove(NodeWrite write)
    {
        lock (_gate)
        {
            if (_unapplied.Remove(write.Node, out var writes) && writes.Length > 1)
            {
                _unapplied[write.Node] = Array.FindAll(writes, it => it != write);
            }
        }
    }

    private static string? FaultOfChecks(StateView view, NodeWrite[] unapplied, Authorizer rights, ref long bytesLeft)
    {
        var write = unapplied[^1];
        foreach (var (id, own) in write.Owners)
        {
            var stored = CheckCopies.BytesPerCheck(write.Node, view.FindService(write.Node, id));
            var (bytes, written, added) = (stored, 0L, 0L);
            foreach (var any in unapplied)
            {
                var owner = any.Owners.GetValueOrDefault(id);
                bytes = Math.Max(bytes, owner.BytesPerCheck);
                written += owner.Checks;
                added += owner.AddedChecks;
            }

            // Stored checks keep the tags that they were written with.
            if (written > 0 && bytes * (view.CheckCount(write.Node, id) + added) > CheckCopies.BytesMax)
            {
                return CheckCopies.TooLong(
                    id.Length > 0 ? $"service {GoQuote.Quote(id)}" : $"node {GoQuote.Quote(write.Node)}"
                );
            }

            // Only growth is refused: the health of what an operator or Consul has stored must stay writable.
            if (
                !rights.AllowsEverything
                && id.Length > 0
                && (own.AddedChecks > 0 || own.BytesPerCheck > stored)
                && CheckCopies.FaultOfProportion(id, (view.CheckCount(write.Node, id) + added, bytes)) is { } fault
            )
            {
                return fault;
            }

            bytesLeft -= bytes * own.Checks;
        }

        return bytesLeft < 0 ? CheckCopies.TooLong("one request") : null;
    }

    private static string? FaultOfCount(StateView view, NodeWrite[] unapplied, Authorizer rights)
    {
        // The name of the node is in all keys of its records.
        var node = unapplied[^1].Node;
        var recordsMax = RecordsMax / (1 + (Encoding.UTF8.GetByteCount(node) / CheckCopies.UsualNameBytesMax));

        // The whole catalog is counted at no cost, the records of one node are not.
        if (
            unapplied[^1].Added == 0
            || view.ServiceAndCheckCount + unapplied.Sum(static it => (long)it.Added) <= recordsMax
        )
        {
            return null;
        }

        var stored = view.CountOnNode(node, MayWrite);
        var added = unapplied
            .SelectMany(static it => it.Owners)
            .Where(it => MayWrite(it.Value.Service ?? view.FindService(node, it.Key)?.Service))
            .Sum(static it => (long)it.Value.AddedInstances + it.Value.AddedChecks);
        return stored + added > recordsMax
            ? $"Node {GoQuote.Quote(node)} would have more than {recordsMax} services and checks"
            : null;

        bool MayWrite(string? service) =>
            rights.Allows(service is null ? AclResource.Node : AclResource.Service, AclAccess.Write, service ?? node);
    }

    /// <summary>A request that later ones are measured with, until this is disposed.</summary>
    public sealed class Admission(string? fault, Action release) : IDisposable
    {
        /// <summary>Why the request must not be proposed; null if it may.</summary>
        public string? Fault => fault;

        public void Dispose() => release();
    }
}
