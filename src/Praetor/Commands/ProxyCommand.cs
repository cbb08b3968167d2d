using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging;
using Praetor.Certificates.Trust;
using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Running;
using Praetor.Composition;
using Praetor.Configuration;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Logging;
using Praetor.Model.Catalog;
using Praetor.Overload;
using Praetor.Processes.Self;
using Praetor.Proxy;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Sources;
using Praetor.RestClient;
using Praetor.RestClient.Connecting;

namespace Praetor.Commands;

/// <summary>
/// The command <c>connect proxy</c>. It finds the configuration source for each proxy that the flags name, and runs the
/// proxies until a signal stops them.
/// </summary>
internal sealed class ProxyCommand : ApiCommand
{
    private readonly ProxyFlags _proxy;
    private readonly GatewayFlags _gateway;
    private readonly XdsFlags _xds;
    private readonly UnregisteredProxy _unregistered;
    private readonly GoFlag<IReadOnlyDictionary<string, string>> _tokenFiles;
    private readonly GoFlag<string> _admin;
    private readonly GoFlag<string> _metrics;
    private readonly GoFlag<GoDuration> _drainTime;
    private readonly GoFlag<string> _logLevel;
    private readonly GoFlag<bool> _logsJson;
    private readonly GoFlag<string> _profiler;
    private readonly List<ApiClient> _clients = [];

    public ProxyCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        (_proxy, _gateway, _xds, _unregistered) = (new(Flags), new(Flags), new(Flags), new(Flags));
        _tokenFiles = Flags.AddMap(
            "sidecar-token-file",
            "The ACL token file for one sidecar, as `ID=path`, if you pass -sidecar-for several times. May be repeated."
        );
        _admin = Flags.AddString(
            "admin-bind",
            "",
            "The loopback `address` and port on which to serve /ready, /config and /metrics. By default, this "
                + "listener is disabled."
        );
        _metrics = Flags.AddString(
            "metrics-bind",
            "",
            "The `address` and port on which to serve /metrics and /ready to other hosts."
        );
        _drainTime = Flags.AddDuration(
            "drain-time",
            GoDuration.FromSeconds(30),
            "How long the proxy keeps serving open connections after SIGTERM or SIGINT."
        );
        _logLevel = Flags.AddString("log-level", "INFO", $"The lowest level to log. The levels are {LogLevels.Names}.");
        _logsJson = Flags.AddBool("log-json", false, "Writes the log as JSON.");
        _profiler = Flags.AddString("pprof-addr", "", "Has no effect. The flag exists for compatibility with Consul.");
    }

    protected override string Usage => "praetor connect proxy [options]";

    protected override string Description =>
        """
            Runs the built-in proxy as a sidecar or a gateway of the service mesh. The
            proxy supports TCP, HTTP and gRPC, and is an alternative to Envoy. The ACL
            token needs service:write for the proxy. To run several sidecars in one
            process, repeat -sidecar-for.

                $ praetor connect proxy -sidecar-for web
                $ praetor connect proxy -gateway ingress -register
                $ praetor connect proxy -service web -upstream db:5432
            """;

    /// <summary>The banner that Consul prints first, even before an error. It is omitted if the log is JSON.</summary>
    private string BuildBanner(CommandContext context) =>
        _logsJson.Value
            ? ""
            : $"==> Consul Connect proxy starting...\n{UnregisteredProxy.FormatBanner(_proxy.GetServiceAlone(context))}";

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        if (arguments.Count > 0)
        {
            throw new CommandException("Should have no non-flag arguments.");
        }

        if (LogLevels.Find(_logLevel.Value) is null)
        {
            throw new CommandException(
                $"Invalid log level: {_logLevel.Value}. Valid log levels are: [{LogLevels.Names}]"
            );
        }

        ProxyProgram.ConfigureSocketThreads();
        return RequestAsync(
            context,
            "Error querying the agent",
            async client =>
            {
                using var late = ProxyHandover.LimitStart(context.Clock);
                using var planning = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, late.Token);
                try
                {
                    var plan = await PlanAsync(context, client, planning.Token);
                    return await RunAsync(context, plan, late.Token, cancellationToken);
                }
                catch (OperationCanceledException) when (late.IsCancellationRequested)
                {
                    throw new CommandException("The new process cannot take over, because the agent does not respond");
                }
                catch (CommandException failure)
                {
                    context.Output.Write(BuildBanner(context));
                    throw new CommandException($"==> Error preparing configuration: {failure.Message}");
                }
                finally
                {
                    _clients.ForEach(static it => it.Dispose());
                }
            }
        );
    }

    private async Task<ProxyOptions> PlanAsync(
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        // Validate the flags before registering a gateway, so that a wrong flag leaves nothing behind.
        var plan = await PlanWithoutSourcesAsync(context, cancellationToken);
        if (_profiler.Value.Length > 0)
        {
            context.Error.WriteLine("-pprof-addr has no effect");
        }

        if (
            await _unregistered.BuildAsync(_proxy.GetServiceAlone(context), _gateway.Registers, cancellationToken) is
            { } sidecar
        )
        {
            return plan with
            {
                Sources = [new ApiSource(client, sidecar, isRegistered: false) { Registers = _gateway.Registers }],
            };
        }

        var choices = _proxy.ChooseProxies(context);
        if (_tokenFiles.Value.Keys.FirstOrDefault(id => choices.All(it => it.SidecarFor != id)) is { } unknown)
        {
            throw new CommandException(
                $"-sidecar-token-file names {unknown}, but there is no -sidecar-for with that ID"
            );
        }

        foreach (var choice in choices)
        {
            plan = plan with
            {
                Sources =
                [
                    .. plan.Sources,
                    await ChooseSourceAsync(
                        context,
                        CreateClient(context, choice) ?? client,
                        choice,
                        cancellationToken
                    ),
                ],
            };
        }

        // An ingress gateway needs a readiness listener, because its health check connects to the registered port,
        // where nothing else listens.
        return choices is [{ GatewayKind: ServiceKinds.IngressGateway }]
            ? plan with
            {
                Readiness = await ResolveAddressAsync(
                    $"{_gateway.LanAddress(context)}",
                    "-address",
                    HostAndPort.Loopback,
                    cancellationToken
                ),
            }
            : plan;
    }

    private async Task<ProxyOptions> PlanWithoutSourcesAsync(
        CommandContext context,
        CancellationToken cancellationToken
    )
    {
        var plan = new ProxyOptions
        {
            Sources = [],
            DrainTime = TimeSpan.FromSeconds(
                Math.Clamp(_drainTime.Value.ToTimeSpan().TotalSeconds, 0, TimeSpan.FromDays(1).TotalSeconds)
            ),
            Admin = await ResolveAddressAsync(_admin.Value, "-admin-bind", HostAndPort.Loopback, cancellationToken),
            Metrics = await ResolveAddressAsync(_metrics.Value, "-metrics-bind", "0.0.0.0", cancellationToken),
            Collector = ProxyTraceVariables.ReadCollector(context.Environment, context.Error.WriteLine),
        };
        if (plan.Admin is { } admin && !admin.Address.IsLoopback())
        {
            throw new CommandException(
                "-admin-bind must be a loopback address, because it reveals the proxy's configuration. To serve "
                    + "metrics to other hosts, use -metrics-bind"
            );
        }

        return plan;
    }

    private ApiClient? CreateClient(CommandContext context, ProxyChoice choice)
    {
        if (_tokenFiles.Value.GetValueOrDefault(choice.SidecarFor) is not { } path)
        {
            return null;
        }

        _clients.Add(ConnectWith(context, path));
        return _clients[^1];
    }

    private async Task<ProxySource> ChooseSourceAsync(
        CommandContext context,
        ApiClient client,
        ProxyChoice choice,
        CancellationToken cancellationToken
    )
    {
        var (agent, advice) = await _xds.SearchAsync(context, client, cancellationToken);
        if (agent is not null && await NameWithoutHttpAsync(context, client, choice, cancellationToken) is { } name)
        {
            return CreateXdsSource(agent, client, choice, name);
        }

        var noPort = $"Gateways and proxies that use -node-name need the agent's gRPC port, but {advice}";
        if (agent is null && choice.GatewayKind.Length + choice.Node.Length > 0)
        {
            throw new CommandException(noPort);
        }

        var id =
            await _gateway.RegisterAsync(context, client, choice, cancellationToken)
            ?? await choice.FindIdAsync(client, cancellationToken);
        var proxy = await choice.FetchAsync(client, id, cancellationToken);
        if (proxy.Proxy?.Config?.Keys.Contains("envoy_tracing_json", StringComparer.OrdinalIgnoreCase) == true)
        {
            context.Error.WriteLine(
                "envoy_tracing_json has no effect on the built-in proxy. The proxy exports spans if its environment "
                    + "has OTEL_EXPORTER_OTLP_ENDPOINT"
            );
        }

        if (agent is null)
        {
            return proxy.Kind == ServiceKinds.ConnectProxy
                ? new ApiSource(client, proxy, isRegistered: true) { XdsAdvice = advice }
                : throw new CommandException(noPort);
        }

        var service = proxy.Proxy is { DestinationServiceName: { Length: > 0 } destination }
            ? destination
            : proxy.Service;
        return CreateXdsSource(agent, client, choice with { Id = id }, service);
    }

    /// <summary>
    /// Returns the service name for a proxy that runs with only the gRPC address, as in Nomad's bridge mode. Returns
    /// null for a proxy that reads its registration from the HTTP API. xDS itself needs only the proxy's ID.
    /// </summary>
    private async Task<string?> NameWithoutHttpAsync(
        CommandContext context,
        ApiClient client,
        ProxyChoice choice,
        CancellationToken cancellationToken
    )
    {
        var address = _xds.GivenAddress(context);
        if (choice.Id.Length == 0 || address.Length == 0 || _gateway.Registers)
        {
            return null;
        }

        if (choice is { GatewayKind: "", GatewayName: { Length: > 0 } service })
        {
            return service;
        }

        // With a TCP address, a missing HTTP API more likely means that the agent is down, which must be an error.
        var isSocket = address.StartsWith("unix://", StringComparison.OrdinalIgnoreCase);
        if (!isSocket || await RespondsAsync(client, choice.Id, cancellationToken))
        {
            return null;
        }

        context.Error.WriteLine(
            "The agent's HTTP API is unreachable, so the proxy uses only the gRPC socket. Metrics and spans show the "
                + "proxy's ID instead of its service. To name the service, pass -service without -gateway"
        );
        return choice.Id;
    }

    private static async Task<bool> RespondsAsync(ApiClient client, string id, CancellationToken cancellationToken)
    {
        try
        {
            await client.Agent.ServiceAsync(id, "", cancellationToken);
            return true;
        }
        catch (ApiException failure)
        {
            return failure.Status is not null;
        }
    }

    private static XdsSource CreateXdsSource(XdsAddress agent, ApiClient client, ProxyChoice choice, string service)
    {
        var isOffHost = agent.Port is { } resolved && !IPText.ParseHost(resolved.Host).IsLoopback();
        EndPoint address = agent.Port switch
        {
            null => ParseSocket(agent.SocketPath),
            // A host name that resolved to loopback is not resolved again. It might later point to a remote host, whose
            // certificate would need verification.
            { } port when isOffHost && !IPText.TryParseHost(agent.HostName, out _) => new DnsEndPoint(
                agent.HostName,
                port.Port
            ),
            { } port => IPText.ParseEndPoint($"{port}"),
        };

        // Only a Unix socket can lack a name. Without CA certificates and -tls-server-name, a loopback address is
        // trusted without verification, like the HTTP port.
        var serverName = client.Tls.ServerName.Length > 0 ? client.Tls.ServerName : agent.HostName;
        var mustVerify = isOffHost || client.Tls.ServerName.Length > 0;
        return new XdsSource(choice.Id, service)
        {
            Agent = address,
            ServerName = serverName,
            Token = client.Transport.Secret,
            Node = choice.Node,
            Tls = agent.CACertificates is not { } caCertificates
                ? null
                : TlsOptions.Load(client.Tls) with
                {
                    Trust = LoadTrust(caCertificates, mustVerify),
                    VerifiesHost = serverName.Length > 0 || agent.Port is not null,
                },
        };
    }

    private static CertificateTrust? LoadTrust(string caCertificates, bool mustVerify)
    {
        if (caCertificates.Length > 0)
        {
            return CertificateTrust.FromPem(caCertificates)
                ?? throw new CommandException("Error loading CA: no certificate can be used");
        }

        return mustVerify ? CertificateTrust.Machine : null;
    }

    private static async Task<IPEndPoint?> ResolveAddressAsync(
        string text,
        string flag,
        string hostDefault,
        CancellationToken cancellationToken
    ) =>
        text.Length == 0
            ? null
            : IPText.ParseEndPoint(
                $"{await HostAndPort.Require(text, flag).Or(hostDefault).ResolveAsync(flag, cancellationToken)}"
            );

    private static UnixDomainSocketEndPoint ParseSocket(string path)
    {
        try
        {
            return new UnixDomainSocketEndPoint(path);
        }
        catch (ArgumentException)
        {
            throw new CommandException($"dial unix {path}: the path of a socket must have 1 to about 100 bytes");
        }
    }

    private async Task<int> RunAsync(
        CommandContext context,
        ProxyOptions plan,
        CancellationToken late,
        CancellationToken cancellationToken
    )
    {
        context.Error.Flush();

        // Bypass the command's buffered output, because its final flush would block on a full pipe.
        await using var standardOutput = StandardStreams.OpenOutputLog();
        await using var output = new QueuedOutput(standardOutput, context.Clock);
        using var log = new AgentLog(output, BuildLoggingConfig(), context.Clock);
        using var loggers = new LoggerFactory([log]);
        log.Open(BuildBanner(context));
        using var draining = new CancellationTokenSource();
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var signals = context.OnEndSignal(() =>
            (draining.IsCancellationRequested ? stopping : draining).Cancel()
        );

        // Ignore SIGHUP as Envoy does, because log rotation scripts send it. On Windows, it means that the console was
        // closed, which terminates the process anyway.
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, static signal => signal.Cancel = true);
        var handover = new ProxyHandover(draining, context.Clock, loggers.CreateLogger<ProxyHandover>(), late);
        plan = plan with { Handover = handover.RunAsync };
        OutOfMemoryWatch.Start();
        var trimming = new MemoryTrim(context.Clock).RunAsync(stopping.Token);
        var hasDrained = await new ProxyProgram(loggers, context.Clock).RunAsync(plan, draining.Token, stopping.Token);
        stopping.Cancel();
        await trimming.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return hasDrained ? ExitCodes.Success : ExitCodes.Failure;
    }

    private LoggingConfig BuildLoggingConfig() =>
        LoggingConfig.Default with
        {
            Level = _logLevel.Value,
            Json = _logsJson.Value,
        };
}
