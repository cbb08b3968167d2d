using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>
/// Keeps the aggregate clusters of a starting proxy unchanged. Envoy crashes when it starts its workers if an aggregate cluster
/// was replaced before that. It starts them when it has its first listeners, with their routes and secrets. Pure.
/// </summary>
internal sealed class ProxyStart
{
    private readonly HashSet<string> _aggregates = new(StringComparer.Ordinal);

    /// <summary>Whether the proxy has an aggregate cluster, whose members must not be removed either.</summary>
    public bool HasAggregates => _aggregates.Count > 0;

    /// <summary>Whether the proxy has replied to its first listeners, and to everything that they wait for.</summary>
    public static bool IsOver(
        ResourceSet resources,
        Subscription? listeners,
        Subscription? routes,
        Subscription? secrets
    )
    {
        if (
            listeners is not { HasReplied: true, IsPending: false }
            || routes?.IsPending == true
            || secrets?.IsPending == true
        )
        {
            return false;
        }

        // The proxy subscribes to nothing for a listener that it rejects. Envoy has subscribed to the secrets of its clusters
        // by now, so a client without that subscription does not wait for secrets.
        return resources[ResourceType.Listener]
            .Values.Where(it => listeners.FindVersion(it.Name) is not "")
            .All(listener =>
                listener.Children.All(name => routes?.Has(name) == true)
                && listener
                    .Secrets.Where(resources[ResourceType.Secret].ContainsKey)
                    .All(name => secrets?.Has(name) != false)
            );
    }

    public void RecordSent(IEnumerable<XdsResource> clusters) =>
        _aggregates.UnionWith(clusters.Where(static it => it.IsAggregate).Select(static it => it.Name));

    /// <summary>Selects the clusters that would replace an aggregate cluster, or would turn another cluster into one.</summary>
    public Predicate<XdsResource> SelectWaiting(Subscription clusters) =>
        cluster => _aggregates.Contains(cluster.Name) || (cluster.IsAggregate && clusters.Has(cluster.Name));
}
