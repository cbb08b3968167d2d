using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Catalog;
using Praetor.Model.Services;
using Praetor.RestClient;

namespace Praetor.Cli.Connect.Envoy;

/// <summary>
/// Builds the bootstrap of a sidecar or gateway, and prints it or starts Envoy with it: <c>connect envoy</c>.
/// </summary>
internal sealed class EnvoyCommand : ApiCommand
{
    private readonly ProxyFlags _proxy;
    private readonly GatewayFlags _gateway;
    private readonly XdsFlags _xds;
    private readonly BootstrapFlags _bootstrap;
    private readonly EnvoyProgram _envoy;
    private readonly GoFlag<bool> _prints;
    private readonly GoFlag<bool> _ignoresKeys;
    private readonly GoFlag<bool> _omitsDeprecatedTags;
    private readonly GoFlag<bool> _logs;

    public EnvoyCommand()
        : base(HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _proxy = new(Flags);
        _gateway = new(Flags);
        _xds = new(Flags) { PrefersPlainPortWithoutCA = true };
        _bootstrap = new(Flags);
        _envoy = new(Flags);
        _prints = Flags.AddBool(
            "bootstrap",
            false,
            "Prints Envoy's bootstrap configuration instead of starting Envoy. The output contains the ACL token."
        );
        _ignoresKeys = Flags.AddBool(
            "no-central-config",
            false,
            "Ignores the envoy_* keys in the proxy's configuration, including keys from proxy-defaults."
        );
        _omitsDeprecatedTags = Flags.AddBool(
            "omit-deprecated-tags",
            false,
            "Omits the deprecated metric tags that the consul.destination.* tags replace."
        );
        _logs = Flags.AddBool(
            "enable-config-gen-logging",
            false,
            "Logs the inputs of the bootstrap configuration to standard error."
        );
        Flags.AddString(
            "envoy-version",
            "",
            "Has no effect, as in Consul. All Envoy versions get the same bootstrap configuration."
        );
    }

    protected override string Usage => "praetor connect envoy [options] [-- options of Envoy]";

    protected override string Description =>
        """
            Starts Envoy as a sidecar proxy or a gateway. Envoy uses the ACL token of this
            command. The token needs service:write for the proxy.

                $ praetor connect envoy -sidecar-for web
                $ praetor connect envoy -gateway ingress -register
            """;

    protected override Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var choice = _proxy.ChooseProxy(context);
        return RequestAsync(
            context,
            "Error querying the agent",
            async client =>
            {
                var settings = await SettingsAsync(context, client, choice, cancellationToken);
                if (_logs.Value)
                {
                    context.Error.WriteLine(
                        $"[DEBUG] Generating the bootstrap: proxy_id={settings.ProxyId} service={settings.Service} datacenter={settings.Datacenter} "
                            + $"xds={settings.Agent.Port?.ToString() ?? settings.Agent.SocketPath} tls={settings.Agent.CACertificates is not null} admin={settings.Admin}"
                    );
                }

                var bootstrap = Bootstrap.Render(settings, cancellationToken);
                if (!_prints.Value)
                {
                    return await _envoy.RunAsync(context, bootstrap, arguments, cancellationToken);
                }

                context.Output.WriteLine(bootstrap);
                return ExitCodes.Success;
            }
        );
    }

    private async Task<BootstrapSettings> SettingsAsync(
        CommandContext context,
        ApiClient client,
        ProxyChoice choice,
        CancellationToken cancellationToken
    )
    {
        // Validate the flags first, so that an invalid flag does not leave a registered gateway behind.
        var (admin, ready, prometheus) = (
            await _bootstrap.AdminAsync(cancellationToken),
            _bootstrap.Ready(),
            _bootstrap.Prometheus()
        );
        _ = _bootstrap.AdminLog(configured: null);
        var agent =
            _gateway.Registers && choice.GatewayKind.Length > 0
                ? await _xds.FindAsync(context, client, cancellationToken)
                : null;
        var registered = await _gateway.RegisterAsync(context, client, choice, cancellationToken);
        if (registered is not null && !_prints.Value)
        {
            context.Output.WriteLine($"Registered service: {registered}");
        }

        var id = registered ?? await choice.FindIdAsync(client, cancellationToken);
        agent ??= await _xds.FindAsync(context, client, cancellationToken);
        if (agent.CACertificates is "")
        {
            context.Error.WriteLine(
                "No CA certificate was given, so Envoy will not verify the certificate of the agent's gRPC port. Pass -grpc-ca-file or -ca-file."
            );
        }

        await WarnAboutMissingTokenAsync(context, client, cancellationToken);
        var service = await choice.FetchAsync(client, id, cancellationToken);

        // As in Consul, the kind comes from the registration only with -node-name.
        var kind = choice.Node.Length > 0 ? service.Kind : choice.GatewayKind;
        return new BootstrapSettings
        {
            ProxyId = id,
            Service = ChooseServiceName(service, choice),
            Node = choice.Node,
            Datacenter = await ResolveDatacenterAsync(service, client, cancellationToken),
            Token = client.Transport.Secret,
            Agent = agent,
            Admin = admin,
            AdminLog = _bootstrap.AdminLog(service.Proxy?.AccessLogs),
            AdminLogPath = _bootstrap.AdminLogPath(context),
            // An ingress gateway's check connects to the gateway's own port, which would otherwise have no listener.
            Ready =
                ready is null && kind == ServiceKinds.IngressGateway
                    ? _gateway.LanAddress(context).Or(HostAndPort.Loopback)
                    : ready,
            Prometheus = prometheus,
            OmitsDeprecatedTags = _omitsDeprecatedTags.Value,
            Keys = new ProxyKeys(_ignoresKeys.Value ? null : service.Proxy?.Config),
            Environment = context.Environment,
        };
    }

    /// <summary>
    /// The name of Envoy's cluster and of the service in its metrics. As in Consul, a gateway that is chosen by
    /// <c>-gateway</c> and <c>-proxy-id</c> alone has the name of its kind, so that existing dashboards keep working.
    /// </summary>
    private static string ChooseServiceName(AgentService service, ProxyChoice choice)
    {
        if (service.Proxy is { DestinationServiceName: { Length: > 0 } destination })
        {
            return destination;
        }

        return choice is { Id: not "", GatewayKind: not "", GatewayName: "" } ? choice.GatewayKind : service.Service;
    }

    private static async Task WarnAboutMissingTokenAsync(
        CommandContext context,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        if (client.Transport.Secret.Length == 0 && await client.Acl.LacksTokenAsync(cancellationToken))
        {
            context.Error.WriteLine(
                "No ACL token was provided to Envoy. Because the ACL system is enabled, pass a suitable ACL token for this service to Envoy to avoid potential communication failure."
            );
        }
    }

    // A node that was registered through the catalog API may have no datacenter.
    private static async Task<string> ResolveDatacenterAsync(
        AgentService service,
        ApiClient client,
        CancellationToken cancellationToken
    ) =>
        service.Datacenter.Length > 0
            ? service.Datacenter
            : (await client.Agent.SelfAsync(cancellationToken)).Config.Datacenter;
}
