using Praetor.Foundation.Loops;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Sources;

/// <summary>
/// Identifies a proxy and supplies its configuration. See <see cref="XdsSource"/> and <see cref="ApiSource"/>.
/// </summary>
public abstract class ProxySource
{
    private protected ProxySource(string id, string service) => (Id, Service) = (id, service);

    /// <summary>The ID of the proxy's registration, or its name if it has none.</summary>
    public string Id { get; }

    /// <summary>The name of the sidecar's service, or of the gateway.</summary>
    public string Service { get; }

    /// <summary>
    /// What a process must have in common with this proxy to share its ports. The ID is not enough, because any service
    /// can choose any free ID.
    /// </summary>
    internal string Owner => $"{Uri.EscapeDataString(Service)}/{Uri.EscapeDataString(Id)}";

    /// <summary>Null for a source that cannot report traffic.</summary>
    internal virtual CallCounts? Calls => null;

    /// <summary>
    /// The delays are short, because a restarted agent responds within seconds and serves only the proxies on its host.
    /// </summary>
    private protected static Backoff Retries { get; } = new(TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(5));

    /// <summary>
    /// Updates the tables until the proxy stops. They keep their content while the agent is unreachable.
    /// </summary>
    internal abstract Task RunAsync(ProxyTables tables, ProxyLog log, TimeProvider time, CancellationToken stopping);
}
