using Envoy.Config.Listener.V3;
using Envoy.Extensions.Filters.Network.SniCluster.V3;
using Praetor.Foundation.Text;
using Praetor.Mesh.Names;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Xds.Graph;
using Praetor.Xds.Queries;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Gateways;

/// <summary>The names in TLS handshakes (SNI) by which gateways choose a filter chain or a cluster.</summary>
internal static class ServerNames
{
    /// <summary>Returns the SNI of a service in this datacenter.</summary>
    public static string ForService(string service, AgentSettings agentSettings, TrustRoots roots) =>
        MeshNaming.ServiceSni(service, agentSettings.Datacenter, roots.TrustDomain);

    /// <summary>Returns the service's SNI with its default subset, followed by the SNI of each subset.</summary>
    public static IEnumerable<(string Name, ServiceSubset Subset)> ForService(
        string service,
        ServiceResolver resolver,
        AgentSettings agentSettings,
        TrustRoots roots
    )
    {
        var name = ForService(service, agentSettings, roots);
        yield return (name, resolver.Subsets?.GetValueOrDefault(resolver.DefaultSubset) ?? ServiceSubset.Empty);
        foreach (
            var (key, subset) in resolver.Subsets?.OrderBy(static it => it.Key, StringComparer.Ordinal).ToList() ?? []
        )
        {
            yield return ($"{key}.{name}", subset);
        }
    }

    /// <summary>The note for a service that a gateway does not serve under one of its names.</summary>
    public static string TakenNote(string service, string name) =>
        $"the service {GoQuote.Quote(service)} is not served as {GoQuote.Quote(name)}: that name is taken, or contains a wildcard";

    /// <summary>Envoy rejects a server name with an asterisk, unless the asterisk is the whole first label.</summary>
    public static bool CanBeMatched(string name) =>
        (name is ['*', '.', .. var rest] ? rest : name) is { Length: > 0 } exact
        && !exact.Contains('*', StringComparison.Ordinal);

    /// <summary>
    /// Creates a filter chain that forwards a connection unchanged to the cluster that its SNI names.
    /// </summary>
    public static FilterChain ToClusterOfName(RenderContext context, ListenerStyle style, string statPrefix) =>
        new()
        {
            Filters =
            {
                ListenerStyle.CreateFilter("envoy.filters.network.sni_cluster", new SniCluster()),
                style.Tcp(context, statPrefix, cluster: ""),
            },
        };
}
