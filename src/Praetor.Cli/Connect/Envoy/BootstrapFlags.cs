using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Proxies;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>
/// The flags for Envoy's admin interface and what it serves. Each method throws a <see cref="CommandException"/> for a
/// wrong value.
/// </summary>
internal sealed class BootstrapFlags(GoFlagSet flags)
{
    private static readonly string NoFile = OperatingSystem.IsWindows() ? "nul" : "/dev/null";

    private readonly GoFlag<string> _admin = flags.AddString(
        "admin-bind",
        "localhost:19000",
        "The `address` of Envoy's admin interface. Use a loopback address, because the interface has no "
            + "authentication and reveals the ACL token."
    );
    private readonly GoFlag<string> _logPath = flags.AddString(
        "admin-access-log-path",
        NoFile,
        "Deprecated: use AccessLogs of proxy-defaults. The file for the access log of the admin interface."
    );
    private readonly GoFlag<string> _log = flags.AddString(
        "admin-access-log-config",
        "",
        "The access log configuration of the admin interface, as an Envoy AccessLog message in JSON."
    );
    private readonly GoFlag<string> _readyHost = flags.AddString(
        "envoy-ready-bind-address",
        "",
        "The IP address of a listener that serves only /ready. The default is 127.0.0.1."
    );
    private readonly GoFlag<long> _readyPort = flags.AddInteger(
        "envoy-ready-bind-port",
        0,
        "The port of the listener that serves only /ready."
    );
    private readonly GoFlag<string> _backendPort = flags.AddString(
        "prometheus-backend-port",
        "",
        "Forwards requests from the Prometheus listener (envoy_prometheus_bind_addr) to this port on "
            + "127.0.0.1, instead of to the admin interface."
    );
    private readonly GoFlag<string> _scrapePath = flags.AddString(
        "prometheus-scrape-path",
        "/metrics",
        "The path at which the Prometheus listener serves metrics."
    );
    private readonly GoFlag<string> _caFile = flags.AddString(
        "prometheus-ca-file",
        "",
        "A file of CA certificates for TLS on the Prometheus listener."
    );
    private readonly GoFlag<string> _caDirectory = flags.AddString(
        "prometheus-ca-path",
        "",
        "A directory of CA certificates for TLS on the Prometheus listener."
    );
    private readonly GoFlag<string> _certificate = flags.AddString(
        "prometheus-cert-file",
        "",
        "The certificate file of the Prometheus listener."
    );
    private readonly GoFlag<string> _key = flags.AddString(
        "prometheus-key-file",
        "",
        "The private key file of the Prometheus listener."
    );

    public Task<HostAndPort> AdminAsync(CancellationToken cancellationToken) =>
        HostAndPort.Require(_admin.Value, "-admin-bind").ResolveAsync("-admin-bind", cancellationToken);

    /// <summary>Warns if the deprecated flag is used.</summary>
    public string AdminLogPath(CommandContext context)
    {
        if (_logPath.Value != NoFile)
        {
            context.Error.WriteLine(
                "-admin-access-log-path is deprecated and will be removed in a future version of Consul. Configure access logging with proxy-defaults.accessLogs."
            );
        }

        return _logPath.Value;
    }

    /// <summary>
    /// The access log from the flag, or else from the proxy's configuration; null if neither has one.
    /// </summary>
    public JsonObject? AdminLog(AccessLogsConfig? configured) =>
        _log.Value.Length > 0
            ? ProxyKeys.ParseJson("-admin-access-log-config", () => UserJson.ParseObject(_log.Value))
            : ProxyKeys.ParseJson("AccessLogs.JSONFormat", () => AccessLogJson.Build(configured));

    /// <summary>Null if the flags ask for no listener.</summary>
    public HostAndPort? Ready() =>
        _readyPort.Value switch
        {
            0 when _readyHost.Value.Length == 0 => null,
            > 0 and <= ushort.MaxValue => new HostAndPort(_readyHost.Value, (int)_readyPort.Value).Or(
                HostAndPort.Loopback
            ),
            _ => throw new CommandException("-envoy-ready-bind-port must be between 1 and 65535"),
        };

    public PrometheusSettings Prometheus()
    {
        string[] tls = [_caFile.Value + _caDirectory.Value, _certificate.Value, _key.Value];
        if (tls.Contains("") && tls.Any(static path => path.Length > 0))
        {
            throw new CommandException(
                "TLS for Prometheus needs -prometheus-cert-file, -prometheus-key-file, and -prometheus-ca-file or -prometheus-ca-path"
            );
        }

        return new PrometheusSettings
        {
            BackendPort =
                _backendPort.Value.Length == 0 ? null
                : ushort.TryParse(_backendPort.Value, CultureInfo.InvariantCulture, out var port) ? port
                : throw new CommandException("-prometheus-backend-port must be a port"),
            ScrapePath = _scrapePath.Value,
            CAFile = _caFile.Value,
            CADirectory = _caDirectory.Value,
            CertificateFile = _certificate.Value,
            KeyFile = _key.Value,
        };
    }
}
