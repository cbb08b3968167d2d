namespace Praetor.Xds.Resources;

/// <summary>
/// Identifies the traffic that a resource of a sidecar carries. Envoy extensions select resources by this key.
/// </summary>
/// <param name="Direction"><c>inbound</c> or <c>outbound</c>, as extensions spell it.</param>
/// <param name="Upstream">The service that the application calls; empty if there are many.</param>
/// <param name="Target">For a cluster, the service of its discovery chain target. Empty for other resources.</param>
internal sealed record TrafficKey(string Direction, string Upstream, string Target)
{
    /// <summary>The key of the public listener and of the application's cluster.</summary>
    public static TrafficKey Inbound { get; } = new("inbound", "", "");

    /// <summary>The key of the resources that a transparent proxy uses for all its upstreams.</summary>
    public static TrafficKey Outbound { get; } = new("outbound", "", "");

    public static TrafficKey To(string upstream) => Outbound with { Upstream = upstream };
}
