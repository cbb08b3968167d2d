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
    private const string Nftables = "nftables";
    private const string Iptables = "iptables";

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
            Installs firewall rules that redirect all IPv4 TCP traffic of a network
            namespace through a transparent proxy. Run the command as root on Linux.

            IPv6 traffic is not redirected. If the namespace has a routable IPv6 address,
            the command prints a warning, unless you pass -reject-inbound-ipv6.

                $ praetor connect redirect-traffic -proxy-id web-sidecar-proxy -proxy-uid 1234
            """;

    protected override async Task<int> ExecuteAsync(
        CommandContext context,
        IReadOnlyList<string> arguments,
        CancellationToken cancellationToken
    )
    {
        var plan = _redirection.BuildPlan(hasProxy: _id.Value.Length > 0);
        if (_firewall.Value is not ("" or Nftables or Iptables))
        {
            return Fail(context, $"-firewall must be {Nftables} or {Iptables}");
        }

        return _id.Value.Length == 0
            ? await ApplyAsync(context, plan, cancellationToken)
            : await RequestAsync(
                context,
                "Failed to fetch the proxy's checks",
                async client =>
                    await ApplyAsync(context, await WithProxyAsync(plan, client, cancellationToken), cancellationToken)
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

    private async Task<int> ApplyAsync(
        CommandContext context,
        RedirectionPlan plan,
        CancellationToken cancellationToken
    )
    {
        string[] enter = _namespace.Value.Length > 0 ? ["nsenter", $"--net={_namespace.Value}", "--"] : [];
        Task<ProgramRun> RunAsync(string[] command, string input) =>
            ProgramRun.RunAsync(context, [.. enter, .. command], input, cancellationToken);

        if (await InstallAsync(plan, RunAsync) is { } fault)
        {
            return Fail(context, $"Error setting up traffic redirection rules: {fault}");
        }

        if (
            !plan.RejectsInboundIPv6
            && File.Exists(IPv6Exposure.AddressFile)
            && IPv6Exposure.BuildWarning(await RunAsync(["cat", IPv6Exposure.AddressFile], "")) is { } warning
        )
        {
            context.Error.WriteLine(warning);
        }

        context.Output.WriteLine("Successfully applied traffic redirection rules");
        return ExitCodes.Success;
    }

    /// <returns>The error of the firewall's program; null after a success.</returns>
    private async Task<string?> InstallAsync(RedirectionPlan plan, Func<string[], string, Task<ProgramRun>> run)
    {
        if (_firewall.Value == Iptables)
        {
            return await InstallWithIptablesAsync(plan, run);
        }

        var tables = await run(["nft", "list", "tables"], "");
        if (tables.Fault is null || _firewall.Value == Nftables)
        {
            return tables.Fault
                ?? (await run(["nft", "-f", "-"], FirewallScripts.ForNftables(plan, tables.Output))).Fault;
        }

        return await InstallWithIptablesAsync(plan, run) is { } fault ? $"{fault}\n{tables.Fault}" : null;
    }

    private static async Task<string?> InstallWithIptablesAsync(
        RedirectionPlan plan,
        Func<string[], string, Task<ProgramRun>> run
    )
    {
        async Task<string?> RestoreAsync(string program, string script) =>
            (await run([program, "--wait", "--noflush"], script)).Fault;

        var ipv4 = await run(["iptables-save", "-t", "nat"], "");
        var fault =
            ipv4.Fault ?? await RestoreAsync("iptables-restore", FirewallScripts.ForIptables(plan, ipv4.Output));
        if (fault is not null)
        {
            return fault;
        }

        // A host without ip6tables has no earlier rules to remove, so the fault matters only if there are rules to add.
        var ipv6 = await run(["ip6tables-save"], "");
        return FirewallScripts.ForIp6tables(plan, ipv6.Output) is { } rules
            ? ipv6.Fault ?? await RestoreAsync("ip6tables-restore", rules)
            : null;
    }
}
