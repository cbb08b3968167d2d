using System.Text;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;

namespace Praetor.Model.Catalog;

/// <summary>
/// The checks of <see cref="SizeLimits.Catalog"/> that both an agent and the leader make. Each returns an error text,
/// or null.
/// </summary>
public static class CatalogSizes
{
    /// <summary>More than the longest DNS name. Longer names leave room for fewer checks.</summary>
    private const int UsualNameBytesMax = 256;

    // Writing one check builds about this many keys that contain the names.
    private const int KeysPerCheck = 16;

    // The overhead of a check in a snapshot, excluding names and tags, and the overhead of a decoded tag in an agent.
    private const int CheckBytes = 128;
    private const int TagBytes = 24;

    /// <summary>
    /// What one check repeats in every response and snapshot: the names of its node and service, and the tags of the
    /// service. The service is null for a check of the node itself.
    /// </summary>
    public static long BytesPerCheck(string node, NodeService? service)
    {
        var names = EstimateBytes(node) + EstimateBytes(service?.ID) + EstimateBytes(service?.Service);
        var usual = Math.Min(names, UsualNameBytesMax);
        return CheckBytes
            + usual
            + (KeysPerCheck * (names - usual))
            + (service?.Tags?.Sum(static tag => TagBytes + EstimateBytes(tag)) ?? 0);
    }

    /// <summary>
    /// Checks the sum of <see cref="BytesPerCheck"/> for one service instance, or for the node itself if the ID is
    /// empty.
    /// </summary>
    public static string? ValidateChecks(string node, long bytes, string serviceId)
    {
        if (bytes <= SizeLimits.Catalog.RepeatedByChecksBytes)
        {
            return null;
        }

        return RejectChecks(
            serviceId.Length > 0 ? $"service {GoQuote.Quote(serviceId)}" : $"node {GoQuote.Quote(node)}"
        );
    }

    /// <summary>Checks the sum of <see cref="BytesPerCheck"/> for one request.</summary>
    public static string? ValidateChecksInRequest(long bytes) =>
        bytes > SizeLimits.Catalog.RepeatedByChecksBytes ? RejectChecks("one request") : null;

    /// <summary>Checks the encoded length of the service instances in one request.</summary>
    public static string? ValidateServices(long bytes) =>
        bytes > SizeLimits.Catalog.ServiceBytes
            ? SizeLimits.Reject($"The services of one request are longer than {SizeLimits.Catalog.ServiceBytes} bytes")
            : null;

    public static string? ValidateNames(NodeService service) =>
        NameLength.Validate(
            ("Service name", service.Service),
            ("Service ID", service.ID),
            ("Service kind", service.Kind),
            ("Service address", service.Address),
            ("Destination service name", service.Proxy.DestinationServiceName)
        );

    public static string? ValidateNames(HealthCheck check) =>
        NameLength.Validate(
            ("Check ID", check.CheckID),
            ("Check status", check.Status),
            ("Session name", check.Definition.SessionName),
            ("Service name", check.ServiceName)
        );

    private static string RejectChecks(string owner) =>
        SizeLimits.Reject(
            $"The checks of {owner} would repeat names and tags for more than {SizeLimits.Catalog.RepeatedByChecksBytes} bytes"
        );

    private static long EstimateBytes(string? text) => Encoding.UTF8.GetByteCount(text ?? "");
}
