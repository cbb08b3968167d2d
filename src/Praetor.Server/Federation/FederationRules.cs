using System.Net;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;

namespace Praetor.Server.Federation;

/// <summary>Decides which federation states are written, and through which gateways a server connects. Pure.</summary>
internal static class FederationRules
{
    /// <summary>Replaces empty check lists with nil, as Consul stores them.</summary>
    public static IReadOnlyList<CheckServiceNode> AsStored(IReadOnlyList<CheckServiceNode> gateways) =>
        [.. gateways.Select(static it => it.Checks is [] ? it with { Checks = null } : it)];

    /// <summary>Whether this datacenter's federation state matches the gateways in the catalog.</summary>
    /// <param name="gateways">The mesh gateways in the catalog.</param>
    /// <param name="stored">The state in this datacenter's table; null if there is none.</param>
    /// <param name="written">What this leader wrote last; null for nothing.</param>
    public static bool IsCurrent(
        IReadOnlyList<CheckServiceNode> gateways,
        FederationState? stored,
        FederationState? written
    )
    {
        // Prefer the state that this leader wrote. A primary datacenter that runs Consul drops unknown fields, so the
        // stored copy might never match.
        var known = written is not null && stored?.UpdatedAt == written.UpdatedAt ? written : stored;
        return known is not null
            && ContentEquality.Lists(gateways, known.MeshGateways ?? [], static (one, other) => one.SameContent(other));
    }

    /// <summary>
    /// Returns the primary's federation states that are missing or different locally, ready to be stored.
    /// </summary>
    public static IEnumerable<FederationState> ToCopy(
        IReadOnlyList<FederationState> local,
        IReadOnlyList<FederationState> primary
    )
    {
        // Compare the time too, because a rebuilt primary datacenter can reuse an index.
        var present = local.Select(static it => (it.Datacenter, it.PrimaryModifyIndex, it.UpdatedAt)).ToHashSet();
        return from state in primary
            where !present.Contains((state.Datacenter, state.ModifyIndex, state.UpdatedAt))
            select state with
            {
                PrimaryModifyIndex = state.ModifyIndex,
            };
    }

    /// <summary>Returns the datacenters that have a federation state but are not in <c>kept</c>.</summary>
    public static IEnumerable<string> ToDelete(IReadOnlyList<FederationState> local, IEnumerable<string> kept) =>
        local.Select(static it => it.Datacenter).Except(kept, StringComparer.Ordinal);

    /// <summary>The gateways of a datacenter that carry the traffic of servers and have no critical check.</summary>
    /// <param name="states">All federation states.</param>
    /// <param name="datacenter">The datacenter of the gateways.</param>
    /// <param name="isRemote">Whether the caller is in another datacenter.</param>
    public static IEnumerable<DnsEndPoint> ListGateways(
        IReadOnlyList<FederationState> states,
        string datacenter,
        bool isRemote
    ) =>
        from state in states
        where state.Datacenter == datacenter
        from gateway in state.MeshGateways ?? []
        where MetadataRules.ExposesServers(gateway.Service) && InstanceFilter.IsNotCritical(gateway)
        let address = InstanceAddress.Get(gateway, isRemote)
        where address is { Host.Length: > 0, Port: > 0 and <= IPEndPoint.MaxPort }
        select new DnsEndPoint(address.Host, address.Port);
}
