using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>Everything that a bootstrap depends on, from flags, variables and the proxy's registration.</summary>
internal sealed record BootstrapSettings
{
    public required string ProxyId { get; init; }

    /// <summary>The service beside a sidecar, or the name of a gateway.</summary>
    public required string Service { get; init; }

    /// <summary>The node in the catalog; empty for a proxy of the agent.</summary>
    public required string Node { get; init; }

    public required string Datacenter { get; init; }

    /// <summary>The secret with which Envoy asks for its configuration; empty for none.</summary>
    public required string Token { get; init; }

    public required XdsAddress Agent { get; init; }

    public required HostAndPort Admin { get; init; }

    /// <summary>The access log of the admin interface; null to write to <see cref="AdminLogPath"/>.</summary>
    public required JsonObject? AdminLog { get; init; }

    public required string AdminLogPath { get; init; }

    /// <summary>Where <c>/ready</c> is served unless a key names another place; null for nowhere.</summary>
    public required HostAndPort? Ready { get; init; }

    public required PrometheusSettings Prometheus { get; init; }

    public required bool OmitsDeprecatedTags { get; init; }

    public required ProxyKeys Keys { get; init; }

    /// <summary>Gives an environment variable, or null.</summary>
    public required Func<string, string?> Environment { get; init; }
}

/// <summary>
/// How the listener of <c>envoy_prometheus_bind_addr</c> serves. Empty texts were not given; the files are read by
/// Envoy.
/// </summary>
internal sealed record PrometheusSettings
{
    /// <summary>A port on the loopback address that answers instead of Envoy's admin interface.</summary>
    public required int? BackendPort { get; init; }

    public required string ScrapePath { get; init; }

    public required string CAFile { get; init; }

    public required string CADirectory { get; init; }

    /// <summary>Set exactly if the listener uses TLS.</summary>
    public required string CertificateFile { get; init; }

    public required string KeyFile { get; init; }
}
