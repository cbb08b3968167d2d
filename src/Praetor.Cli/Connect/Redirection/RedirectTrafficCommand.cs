using System.Globalization;
using Praetor.Cli.Connect.Proxies;
using Praetor.Cli.Running;
using Praetor.Foundation.Flags;
using Praetor.Model.Services;
using Praetor.RestClient;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>
/// Makes the kernel send the TCP traffic of a network namespace through a transparent proxy:
/// <c>connect redirect-traffic</c>.
/// </summary>
internal sealed class RedirectTrafficCommand : ApiCommand
{
    // An agent that is busy responds well within this time. A command whose request is dropped still finishes.
    private static readonly TimeSpan AgentWaitMax = TimeSpan.FromSeconds(5);

    private readonly RedirectionFlags _redirection;
    private readonly GoFlag<string> _id;
    private readonly GoFlag<string> _node;
    private readonly GoFlag<string> _namespace;
    private readonly GoFlag<string> _firewall;

    public RedirectTrafficCommand()
        : base(HttpFlagKinds.Server | HttpFlagKinds.Namespace | HttpFlagKinds.Partition)
    {
        _redirection = new RedirectionFlags(Flags);
        _id = Flags.AddString(
            "proxy-id",
            "",
            "The service ID of the proxy. The command reads the ports from the proxy's registration."
        );
        _node = Flags.AddString(
            "node-name",
            "",
            "Looks up the proxy on this node in the catalog, instead of on the local agent."
        );
        _namespace = Flags.AddString(
            "netns",
            "",
            "The `path` of the network namespace. The default is the namespace in which the command runs."
        );
        _firewall = Flags.AddString(
            "firewall",
            "",
            "The firewall to configure: nftables or iptables. The default is nftables if the nft program works."
        );
    }

    protected override string Usage => "praetor connect redirect-traffic [options]";

    protected override string Description =>
        """
            Installs firewall rules that redirect all TCP traffic of a network
            namespace through a transparent proxy. Run the command as root on Linux.

            IPv6 traffic is redirected only on an IPv6 node, whose agent advertises an
            IPv6 address. On other nodes, the rules reject inbound TCP connections over
            IPv6, unless you pass -reject-inbound-ipv6=false.

                $ praetor connect redirect-traffic -proxy-id web-sidecar-proxy -proxy-uid 1234
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var plan = _redirection.BuildPlan(hasProxy: _id.Value.Length > 0);
        if (_firewall.Value is not ("" or Firewall.Nftables or Firewall.Iptables))
        {
            return Fail(context, $"-firewall must be {Firewall.Nftables} or {Firewall.Iptables}");
        }

        if (_id.Value.Length == 0)
        {
            return await ApplyAsync(
                context,
                plan,
                await TryAskForIPv6Async(context, cancellationToken),
                cancellationToken
            );
        }

        return await RequestAsync(
            context,
            "Failed to fetch the proxy's checks",
            async client =>
            {
                var complete = await WithProxyAsync(plan, client, cancellationToken);
                var isIPv6Node = await client
                    .Agent.IsIPv6NodeAsync(cancellationToken)
                    .OrFailAsync("Failed to fetch the agent's address family");
                return await ApplyAsync(context, complete, isIPv6Node, cancellationToken);
            }
        );
    }

    /// <summary>
    /// Reads the ports from the registration, and excludes the proxy's listeners that do not use mTLS.
    /// </summary>
    private async Task<RedirectionPlan> WithProxyAsync(
        RedirectionPlan plan,
        ApiClient client,
        CancellationToken cancellationToken
    )
    {
        var service = await new ProxyChoice { Node = _node.Value }.FetchAsync(client, _id.Value, cancellationToken);
        var proxy = service.Proxy ?? AgentServiceProxy.Empty;
        var keys = new ProxyKeys(proxy.Config);
        int?[] open =
        [
            keys.Address(ProxyKeys.PrometheusAddress)?.Port,
            keys.Address(ProxyKeys.StatsAddress)?.Port,
            .. (proxy.Expose.Paths ?? []).Select(static path => path.ListenerPort),
            .. await ListCheckPortsAsync(proxy, client, cancellationToken),
        ];
        var inbound =
            ushort.TryParse(keys.Text("bind_port"), CultureInfo.InvariantCulture, out var bound) && bound > 0
                ? bound
                : service.Port;
        return plan with
        {
            InboundPort =
                inbound > 0
                    ? inbound
                    : throw new CommandException("ProxyInboundPort is required to set up traffic redirection"),
            OutboundPort = proxy.TransparentProxy is { OutboundListenerPort: > 0 and var own }
                ? own
                : plan.OutboundPort,
            ExcludedInboundPorts =
            [
                .. plan.ExcludedInboundPorts,
                .. open.Where(static port => port > 0).Select(static port => $"{port}"),
            ],
        };
    }

    /// <summary>Only an agent exposes checks, so a proxy that is selected with <c>-node-name</c> has none.</summary>
    private async Task<IEnumerable<int>> ListCheckPortsAsync(
        AgentServiceProxy proxy,
        ApiClient client,
        CancellationToken cancellationToken
    ) =>
        proxy.Expose.Checks && _node.Value.Length == 0
            ? (await client.Agent.ChecksAsync(cancellationToken))
                .Values.Where(check => check.ServiceID == proxy.DestinationServiceID)
                .Select(static check => check.ExposedPort)
            : [];

    /// <summary>
    /// Without <c>-proxy-id</c>, the command must also work without an agent. It then returns null. The application
    /// can listen at the address of a missing agent, so this request has no token.
    /// </summary>
    private async Task<bool?> TryAskForIPv6Async(CommandContext context, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(AgentWaitMax, context.Clock);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            using var client = ConnectWithToken(context, secret: "");
            return await client.Agent.IsIPv6NodeAsync(ended.Token);
        }
        catch (Exception failure)
            when (failure is ApiException || (failure is OperationCanceledException && timeout.IsCancellationRequested))
        {
            // The command warns later if the network namespace has an IPv6 address that its rules leave open.
            return null;
        }
    }

    private async Task<int> ApplyAsync(
        CommandContext context,
        RedirectionPlan plan,
        bool? isIPv6Node,
        CancellationToken cancellationToken
    )
    {
        string[] enter = _namespace.Value.Length > 0 ? ["nsenter", $"--net={_namespace.Value}", "--"] : [];
        Task<ProgramRun> RunAsync(string[] command, string input) =>
            ProgramRun.RunAsync(context, [.. enter, .. command], input, cancellationToken);

        // Without -proxy-id, the application may have responded instead of the agent. It must not be able to remove
        // the IPv6 rules of an earlier run.
        var isTrusted = isIPv6Node == true || _id.Value.Length > 0;
        var firewall = new Firewall(RunAsync, isTrusted ? isIPv6Node : null)
        {
            HasIPv6 = File.Exists(IPv6Exposure.AddressFile),
        };
        var handling = await firewall.InstallAsync(plan, _firewall.Value, cancellationToken);
        if (
            (handling == IPv6Handling.Ignore || (handling == IPv6Handling.RejectInbound && isIPv6Node is null))
            && firewall.HasIPv6
            && IPv6Exposure.BuildWarning(await RunAsync(["cat", IPv6Exposure.AddressFile], "")) is { } warning
        )
        {
            if (handling == IPv6Handling.Ignore)
            {
                context.Error.WriteLine(warning);
            }

            if (isIPv6Node is null)
            {
                context.Error.WriteLine(
                    "The agent did not say whether this is an IPv6 node. If it is, check -http-addr and run the command again."
                );
            }
        }

        context.Output.WriteLine("Successfully applied traffic redirection rules");
        return ExitCodes.Success;
    }
}
