using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>Everything that a bootstrap depends on, from flags, variables and the proxy's registration.</summary>
internal sealed record BootstrapSettings
{
    public required string ProxyId { get; init; }

    /// <summary>The name of a sidecar's service, or of a gateway.</summary>
    public required string Service { get; init; }

    /// <summary>The node in the catalog; empty if the proxy is registered with the agent.</summary>
    public required string Node { get; init; }

    public required string Datacenter { get; init; }

    /// <summary>The ACL token for Envoy's xDS requests; empty for none.</summary>
    public required string Token { get; init; }

    public required XdsAddress Agent { get; init; }

    public required HostAndPort Admin { get; init; }

    /// <summary>The access log of the admin interface; null to write to <see cref="AdminLogPath"/>.</summary>
    public required JsonObject? AdminLog { get; init; }

    public required string AdminLogPath { get; init; }

    /// <summary>
    /// The address for <c>/ready</c>, unless <c>envoy_ready_bind_addr</c> overrides it; null for none.
    /// </summary>
    public required HostAndPort? Ready { get; init; }

    public required PrometheusSettings Prometheus { get; init; }

    public required bool OmitsDeprecatedTags { get; init; }

    public required ProxyKeys Keys { get; init; }

    /// <summary>Gives an environment variable, or null.</summary>
    public required Func<string, string?> Environment { get; init; }
}

/// <summary>
/// The settings of the <c>envoy_prometheus_bind_addr</c> listener. Empty strings are unset. Envoy itself reads the
/// files.
/// </summary>
internal sealed record PrometheusSettings
{
    /// <summary>A loopback port that serves the metrics instead of Envoy's admin interface.</summary>
    public required int? BackendPort { get; init; }

    public required string ScrapePath { get; init; }

    public required string CAFile { get; init; }

    public required string CADirectory { get; init; }

    /// <summary>Set if and only if the listener uses TLS.</summary>
    public required string CertificateFile { get; init; }

    public required string KeyFile { get; init; }
}
