namespace Praetor.Http.Routing;

/// <summary>
/// What the records of a route belong to in Consul Enterprise. Consul's free edition rejects a namespace and an admin
/// partition on most routes, so that a client does not read or change the default namespace by mistake. The other
/// routes ignore them, and clients depend on that. For example, consul-k8s lists the nodes with <c>ns=*</c>.
/// </summary>
internal enum Scope
{
    /// <summary>Rejects every namespace and every partition, even <c>default</c>.</summary>
    Namespace,

    /// <summary>
    /// Consul ignores the namespace of this write, and changes the record of the default namespace instead. Clients may
    /// therefore send <c>default</c>, but no other namespace or partition.
    /// </summary>
    DefaultNamespace,

    /// <summary>Rejects only a partition. Nodes, gossip members and peerings do not belong to a namespace.</summary>
    Partition,

    /// <summary>
    /// Ignores both, as observed on Consul 1.16.4. Routes that were not tried have this scope if they act on a whole
    /// agent or cluster, such as snapshots and reloads.
    /// </summary>
    Global,
}
