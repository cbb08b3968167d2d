using Microsoft.Extensions.Logging;
using Praetor.Foundation.Flags;
using Praetor.Registrator.Services;
using Praetor.RestClient;
using Praetor.RestClient.Connecting;
using Praetor.Templates;

namespace Praetor.Registrator;

/// <summary>
/// The flags of <c>registrator</c>: those of gliderlabs/registrator 7.4, with <c>-network</c> and <c>-owner</c>.
/// </summary>
/// <param name="flags">Gets the declarations.</param>
public sealed class RegistratorFlags(GoFlagSet flags)
{
    // 30 days in seconds, which is within the range of .NET timers.
    private const long PeriodMax = 30 * 24 * 3600;

    private readonly GoFlag<string> _ip = flags.AddString("ip", "", "The address for published ports.");
    private readonly GoFlag<bool> _internal = flags.AddBool(
        "internal",
        false,
        "Registers all exposed ports, at the container's own address."
    );
    private readonly GoFlag<bool> _explicit = flags.AddBool(
        "explicit",
        false,
        "Registers only ports that have a SERVICE_NAME."
    );
    private readonly GoFlag<string> _label = flags.AddString(
        "useIpFromLabel",
        "",
        "The name of the container label that holds the address to register."
    );
    private readonly GoFlag<string> _network = flags.AddString(
        "network",
        "",
        "The network whose address is registered when a container is attached to several networks."
    );
    private readonly GoFlag<string> _tags = flags.AddString(
        "tags",
        "",
        "Comma-separated tags for all services. The value is a Go template that receives the inspected container."
    );
    private readonly GoFlag<string> _deregister = flags.AddString(
        "deregister",
        "always",
        "When to remove services: always, on-stop, on-success or never."
    );
    private readonly GoFlag<string> _owner = flags.AddString(
        "owner",
        "",
        "A name that marks this registrator's services. Set it if several registrators share an engine and an agent."
    );
    private readonly GoFlag<long> _resync = flags.AddInteger(
        "resync",
        0,
        "Seconds between inspections of all containers. The default is 0, which means 60 seconds."
    );
    private readonly GoFlag<bool> _cleanup = flags.AddBool(
        "cleanup",
        false,
        "Removes the services that -deregister has kept, at the start and at each -resync."
    );
    private readonly GoFlag<long> _ttl = flags.AddInteger("ttl", 0, "Has no effect with Consul.");
    private readonly GoFlag<long> _ttlRefresh = flags.AddInteger("ttl-refresh", 0, "Has no effect with Consul.");
    private readonly GoFlag<long> _retryAttempts = flags.AddInteger(
        "retry-attempts",
        -1,
        "How many times to retry connecting to the agent at startup. -1 retries forever."
    );
    private readonly GoFlag<long> _retryInterval = flags.AddInteger(
        "retry-interval",
        2000,
        "Milliseconds between attempts to connect to the agent at startup."
    );

    /// <summary>Validates the parsed flags and returns the settings.</summary>
    /// <param name="uri">The back end, such as <c>consul://localhost:8500</c>.</param>
    /// <param name="variable">Gives an environment variable, or null.</param>
    /// <param name="logger">Receives a warning for each setting that has no effect.</param>
    /// <exception cref="FormatException">A flag, the URI or an environment variable is invalid.</exception>
    /// <exception cref="TemplateException"><c>-tags</c> is not a valid template.</exception>
    internal RegistratorSettings BuildSettings(string uri, Func<string, string?> variable, ILogger logger)
    {
        if (ValidatePeriods() is { } fault)
        {
            throw new FormatException(fault);
        }

        if (_ttl.Value > 0)
        {
            logger.LogTtlIgnored();
        }

        var engineTls = ReadEngineTls(variable);
        return new RegistratorSettings
        {
            Agent = ParseAgentUri(uri, ClientEnvironment.Read(variable, logger.LogVariableIgnored)),
            Engine = ChooseEngine(variable("DOCKER_HOST"), usesTls: engineTls is not null),
            EngineTls = engineTls,
            Services = Options(),
            Tags = new TagTemplate(_tags.Value),
            Owner = _owner.Value,
            Resync = _resync.Value > 0 ? TimeSpan.FromSeconds(Math.Min(_resync.Value, PeriodMax)) : null,
            CleansUp = _cleanup.Value,
            RetryAttempts = _retryAttempts.Value,
            RetryInterval = TimeSpan.FromMilliseconds(Math.Min(_retryInterval.Value, PeriodMax * 1000)),
        };
    }

    private string? ValidatePeriods()
    {
        if ((_ttl.Value > 0) != (_ttlRefresh.Value > 0))
        {
            return "-ttl and -ttl-refresh must be given together or not at all";
        }

        if (_ttl.Value > 0 && _ttl.Value <= _ttlRefresh.Value)
        {
            return "-ttl must be greater than -ttl-refresh";
        }

        if (_retryInterval.Value <= 0)
        {
            return "-retry-interval must be greater than 0";
        }

        return null;
    }

    private ServiceOptions Options() =>
        new()
        {
            Address = _ip.Value,
            IsInternal = _internal.Value,
            IsExplicit = _explicit.Value,
            AddressLabel = _label.Value,
            Network = _network.Value,
            Deregistration = _deregister.Value switch
            {
                "always" => Deregistration.Always,
                "on-stop" => Deregistration.OnStop,
                "on-success" => Deregistration.OnSuccess,
                "never" => Deregistration.Never,
                _ => throw new FormatException("-deregister must be always, on-stop, on-success or never"),
            },
        };

    private static ClientSettings ParseAgentUri(string uri, ClientSettings environment)
    {
        var parts = uri.Split(':', 2);
        var rest = parts is [_, ['/', '/', .. var behind]] ? behind : "";
        var address = rest.Split('/')[0] is { Length: > 0 } host ? host : environment.Address;
        return parts[0] switch
        {
            "consul" when parts.Length > 1 => environment with { Address = address },
            "consul-tls" => environment with { Address = address, UseTls = true },
            "consul-unix" => environment with { Address = $"unix://{rest}" },
            "consulkv" or "consulkv-unix" or "etcd" or "skydns2" or "zookeeper" => throw new FormatException(
                $"the back end {parts[0]} is not supported: only consul://, consul-tls:// and consul-unix:// are"
            ),
            _ => throw new FormatException($"{uri} is not a consul://, consul-tls:// or consul-unix:// URI"),
        };
    }

    private static DockerHost ChooseEngine(string? given, bool usesTls)
    {
        // Users of gliderlabs/registrator mount the socket there.
        const string Mounted = "/tmp/docker.sock";
        var text =
            given is { Length: > 0 } ? given
            : IsMountedInContainer(Mounted) ? $"unix://{Mounted}"
            : DockerHost.Default;
        var host = DockerHost.Parse(text) ?? throw new FormatException($"DOCKER_HOST is not supported: {text}");
        return usesTls && host.SocketPath is null ? host with { Url = new Uri($"https://{host.Url.Authority}") } : host;
    }

    // Prefer the standard socket, because outside a container any user can create a file in /tmp.
    private static bool IsMountedInContainer(string socket) =>
        File.Exists(socket) && !File.Exists("/var/run/docker.sock");

    private static ClientTlsSettings? ReadEngineTls(Func<string, string?> variable)
    {
        if (variable("DOCKER_TLS_VERIFY") is not { Length: > 0 })
        {
            return null;
        }

        var directory = variable("DOCKER_CERT_PATH") is { Length: > 0 } path ? path : $"{variable("HOME")}/.docker";
        return new ClientTlsSettings
        {
            CAFile = Path.Combine(directory, "ca.pem"),
            CertificateFile = Path.Combine(directory, "cert.pem"),
            KeyFile = Path.Combine(directory, "key.pem"),
        };
    }
}
