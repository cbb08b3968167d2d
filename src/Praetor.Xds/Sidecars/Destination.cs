using System.Globalization;
using Envoy.Config.Route.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Names;
using Praetor.Model.ConfigEntries;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;
using Praetor.Xds.Secrets;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// A destination outside the catalog, as a transparent proxy reaches it through terminating gateways.
/// </summary>
/// <param name="Protocol">In lower case.</param>
/// <param name="Port">The port that applications connect to.</param>
/// <param name="Addresses">Its IP addresses and host names, each with the name of its cluster.</param>
/// <param name="Clusters">The clusters for the addresses.</param>
internal sealed record DestinationClusters(
    string Protocol,
    int Port,
    IReadOnlyList<(string Address, string Cluster)> Addresses,
    ResourceSet Clusters
);

/// <summary>
/// Renders the clusters of a destination. The node has no value if the service's defaults define no destination.
/// </summary>
internal sealed record Destination(
    string Service,
    string Caller,
    GoDuration FetchTimeout,
    CertificateForm CertificateForm
) : Derived<DestinationClusters>
{
    public override string Subject => $"the destination {GoQuote.Quote(Service)}";

    /// <summary>Returns the virtual host for one address of an HTTP destination.</summary>
    public static VirtualHost CreateHost(string address, int port, string cluster)
    {
        var host = address.Contains(':', StringComparison.Ordinal) ? $"[{address}]" : address;
        return new VirtualHost
        {
            Name = cluster,
            Domains = { host, string.Create(CultureInfo.InvariantCulture, $"{host}:{port}") },
            Routes = { ChainRoutes.ToCluster(cluster) },
        };
    }

    protected override DestinationClusters? Render(RenderContext context)
    {
        var entries = context.Read(new EntriesQuery(ConfigEntryKinds.ServiceDefaults, Service));
        if (
            MeshIdentity.Find(context, Caller, CertificateForm) is not { } identity
            || entries is not [var entry, ..]
            || entry.As<ServiceDefaults>()
                is not { Destination: { Port: > 0 and <= ushort.MaxValue } destination } defaults
        )
        {
            return null;
        }

        var (resources, addresses) = (
            new ResourceSet(context.Budget) { TrafficKey = TrafficKey.To(Service) },
            new List<(string, string)>()
        );
        foreach (var address in (destination.Addresses ?? []).Distinct(StringComparer.Ordinal))
        {
            var name = MeshNaming.DestinationSni(
                Service,
                address,
                context.AgentSettings.Datacenter,
                identity.Roots.TrustDomain
            );
            if (resources[ResourceType.Cluster].ContainsKey(name))
            {
                // The terminating gateway would send the traffic for this address to the earlier address.
                context.Note(
                    $"the address {GoQuote.Quote(address)} is left out: an earlier address has the same cluster name"
                );
                continue;
            }

            if (Protocols.IsHttp(defaults.Protocol))
            {
                // All destinations on a port share one route configuration, so one invalid host would fail them all.
                EnvoyRules.Checked(CreateHost(address, destination.Port, name));
            }

            var tls = identity.Outgoing(resources, name, identity.GetId(Service, context.AgentSettings.Datacenter));
            resources.Add(Clusters.ForService(name, default, FetchTimeout).Speaking(defaults.Protocol).Secured(tls));
            resources.Add(new LoadAssignment(name, new DestinationGatewaysQuery(Service)));

            // Normalize the address, so that duplicates between destinations are detected.
            addresses.Add((Basics.ParseIP(address)?.ToString() ?? NameCase.Lower(address), name));
        }

        return new DestinationClusters(defaults.Protocol, destination.Port, addresses, resources);
    }
}
