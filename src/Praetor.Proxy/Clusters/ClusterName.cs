namespace Praetor.Proxy.Clusters;

/// <summary>
/// A cluster's name and its readable forms. Consul's names have the form
/// <c>[hash~][subset.]service.namespace.datacenter.internal.trust-domain</c>.
/// </summary>
internal sealed class ClusterName
{
    public ClusterName(string name)
    {
        var labels = name.Split('~')[^1].Split('.');
        (Text, (Service, Description)) = (
            name,
            labels switch
            {
                [var service, _, _, "internal" or "query", _, _] => (service, $"service {service}"),
                [var subset, var service, _, _, "internal", _, _] => (service, $"subset {subset} of service {service}"),
                ["local_app"] => (name, "the application"),
                _ => (name, name),
            }
        );
        Target = labels switch
        {
            [var service, _, _, "internal", _, _] => (service, ""),
            [var subset, var service, _, _, "internal", _, _] => (service, subset),
            _ => null,
        };
    }

    public string Text { get; }

    /// <summary>The label of its metrics.</summary>
    public string Service { get; }

    /// <summary>Null unless it is a service of the proxy's own mesh.</summary>
    public (string Service, string Subset)? Target { get; }

    /// <summary>For the log, such as <c>subset v2 of service api</c>.</summary>
    public string Description { get; }
}
