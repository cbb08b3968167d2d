namespace Praetor.Proxy.Resources;

/// <summary>The xDS type URLs of the five resource types that the proxy accepts.</summary>
internal static class TypeUrls
{
    public const string Clusters = "type.googleapis.com/envoy.config.cluster.v3.Cluster";
    public const string Endpoints = "type.googleapis.com/envoy.config.endpoint.v3.ClusterLoadAssignment";
    public const string Listeners = "type.googleapis.com/envoy.config.listener.v3.Listener";
    public const string Routes = "type.googleapis.com/envoy.config.route.v3.RouteConfiguration";
    public const string Secrets = "type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.Secret";

    /// <summary>All types, in Envoy's update order. Routes and secrets follow the listeners that name them.</summary>
    public static IReadOnlyList<string> All { get; } = [Clusters, Endpoints, Listeners, Routes, Secrets];
}
