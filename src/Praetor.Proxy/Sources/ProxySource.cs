using Praetor.Foundation.Loops;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Sources;

/// <summary>
/// Which proxy is run, and where its configuration comes from: an <see cref="XdsSource"/> or an
/// <see cref="ApiSource"/>.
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
    /// A restarted agent answers within seconds, and has only the proxies of its own machine to serve.
    /// </summary>
    private protected static Backoff Retries { get; } = new(TimeSpan.FromMilliseconds(200), TimeSpan.FromSeconds(5));

    /// <summary>Keeps the tables up to date until stopping. While the agent is away they stay as they are.</summary>
    internal abstract Task RunAsync(ProxyTables tables, ProxyLog log, TimeProvider time, CancellationToken stopping);
}
