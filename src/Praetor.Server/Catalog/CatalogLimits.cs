using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.State;

namespace Praetor.Server.Catalog;

/// <summary>
/// Checks a registration or a transaction against <see cref="SizeLimits.Catalog"/> before the leader proposes it.
/// </summary>
/// <remarks>Concurrent requests are checked independently. The state quota bounds their sum.</remarks>
internal static class CatalogLimits
{
    /// <summary>The error for the first limit that the written records exceed; null if they exceed none.</summary>
    public static string? Validate(
        StateView view,
        IReadOnlyList<(string Node, NodeService Service)> services,
        IReadOnlyList<HealthCheck> checks,
        IReadOnlyList<Node> nodes
    )
    {
        if (nodes.FirstOrDefault(static it => WireRecords.GetLength(it) > SizeLimits.Catalog.NodeBytes) is { } node)
        {
            return SizeLimits.Reject(
                $"The addresses and metadata of node {GoQuote.Quote(node.Name)} would take more than {SizeLimits.Catalog.NodeBytes} bytes"
            );
        }

        return CatalogSizes.ValidateServices(
                services.Sum(it => WireRecords.GetLength(it.Service) + EstimateAddressBytes(view, it.Service))
            ) ?? ValidateChecks(view, services, checks);
    }

    /// <summary>
    /// Estimates the size of the addresses that a terminating gateway's instance stores for its linked services. The
    /// addresses are about as large as the gateway's config entry.
    /// </summary>
    private static long EstimateAddressBytes(StateView view, NodeService service) =>
        service.Kind == ServiceKinds.TerminatingGateway
        && view.ConfigEntry(null, ConfigEntryKinds.TerminatingGateway, service.Service).Value is { } entry
            ? entry.Content.Encoded.Length
            : 0;

    private static string? ValidateChecks(
        StateView view,
        IReadOnlyList<(string Node, NodeService Service)> services,
        IReadOnlyList<HealthCheck> checks
    )
    {
        var requestBytes = 0L;
        foreach (var ofOwner in checks.GroupBy(static it => $"{it.Node}\0{it.ServiceID}", NameCase.Comparer))
        {
            var node = ofOwner.First().Node;
            var id = ofOwner.First().ServiceID;

            // In a transaction, a check can copy the stored instance or any version that the transaction writes.
            var bytesEach = services
                .Where(it => NameCase.Same(it.Node, node) && NameCase.Same(it.Service.ID, id))
                .Select(static it => it.Service)
                .Append(view.FindService(node, id, peer: ""))
                .Max(it => CatalogSizes.BytesPerCheck(node, it));
            var added = ofOwner.Count(it => !NameCase.Same(view.FindCheck(node, it.CheckID, peer: "")?.ServiceID, id));
            if (CatalogSizes.ValidateChecks(node, bytesEach * (view.CheckCount(node, id) + added), id) is { } fault)
            {
                return fault;
            }

            requestBytes += bytesEach * ofOwner.Count();
        }

        return CatalogSizes.ValidateChecksInRequest(requestBytes);
    }
}
