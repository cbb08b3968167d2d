using System.Text;
using Envoy.Config.Cluster.V3;
using Envoy.Config.Core.V3;
using Envoy.Config.Route.V3;
using Google.Protobuf;

namespace Praetor.Xds.Resources;

/// <summary>
/// The validation rules that exist only in Envoy's code and not in its descriptors. It covers the rules that a valid
/// config entry can violate.
/// </summary>
internal static class UnwrittenRules
{
    /// <summary>
    /// Checks only the message's own fields.
    /// The result has the format of <see cref="EnvoyRules.Validate(IMessage, bool)"/>.
    /// </summary>
    public static string? Validate(IMessage message) =>
        message switch
        {
            Route it => Validate(it.RequestHeadersToAdd, it.RequestHeadersToRemove)
                ?? Validate(it.ResponseHeadersToAdd, it.ResponseHeadersToRemove),
            VirtualHost it => Validate(it.RequestHeadersToAdd, it.RequestHeadersToRemove)
                ?? Validate(it.ResponseHeadersToAdd, it.ResponseHeadersToRemove),
            RouteConfiguration it => Validate(it.RequestHeadersToAdd, it.RequestHeadersToRemove)
                ?? Validate(it.ResponseHeadersToAdd, it.ResponseHeadersToRemove),
            WeightedCluster.Types.ClusterWeight it => Validate(it.RequestHeadersToAdd, it.RequestHeadersToRemove)
                ?? Validate(it.ResponseHeadersToAdd, it.ResponseHeadersToRemove),
            Cluster.Types.RingHashLbConfig it when it.MinimumRingSize > it.MaximumRingSize =>
                ".minimum_ring_size: is above the maximum",
            _ => null,
        };

    private static string? Validate(IList<HeaderValueOption> added, IList<string> removed) =>
        added.Any(static it => IsFixed(it.Header.Key)) || removed.Any(IsFixed)
            ? ": changes the header Host, or one that begins with a colon"
            : null;

    private static bool IsFixed(string header) => header.StartsWith(':') || Ascii.EqualsIgnoreCase(header, "host");
}
