using System.Net.Sockets;
using Praetor.Cli.Running;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Sockets;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>Installs a redirection plan with the programs of nftables or iptables.</summary>
/// <param name="run">Runs a command with an input, in the network namespace that gets the rules.</param>
/// <param name="isIPv6Node">
/// Whether the agent advertises an IPv6 address. Null if that is unknown. IPv6 is then redirected if it was redirected
/// before, so that a run during an outage of the agent opens no way around the proxy.
/// </param>
internal sealed class Firewall(Func<string[], string, Task<ProgramRun>> run, bool? isIPv6Node)
{
    public const string Nftables = "nftables";
    public const string Iptables = "iptables";

    /// <summary>
    /// Whether the kernel supports IPv6. Otherwise, there is nothing to reject, and the rules would fail.
    /// </summary>
    public bool HasIPv6 { get; init; } = true;

    /// <summary>Replaces the rules of an earlier run, and returns what the new rules do with IPv6.</summary>
    /// <param name="kind"><see cref="Nftables"/>, <see cref="Iptables"/>, or empty for the first one that works.</param>
    /// <exception cref="CommandException">A program has failed, or the plan does not fit the node.</exception>
    public async Task<IPv6Handling> InstallAsync(RedirectionPlan plan, string kind, CancellationToken cancellationToken)
    {
        if (!HasIPv6)
        {
            plan = plan with { IPv6 = IPv6Handling.Ignore };
        }

        if (kind == Iptables)
        {
            return await InstallWithIptablesAsync(plan, cancellationToken);
        }

        var tables = await run(["nft", "list", "tables"], "");
        if (tables.Fault is null || kind == Nftables)
        {
            return await InstallWithNftablesAsync(plan, Require(tables), cancellationToken);
        }

        try
        {
            return await InstallWithIptablesAsync(plan, cancellationToken);
        }
        catch (CommandException failure)
        {
            throw new CommandException($"{failure.Message}\n{tables.Fault}");
        }
    }

    private async Task<IPv6Handling> InstallWithNftablesAsync(
        RedirectionPlan plan,
        string tables,
        CancellationToken cancellationToken
    )
    {
        var earlier =
            isIPv6Node is null && FirewallScripts.HasNftIPv6Table(tables)
                ? Require(await run(["nft", "list", "table", "ip6", FirewallScripts.Table], ""))
                : "";
        plan = await FitToNodeAsync(plan, earlier, cancellationToken);
        Require(await run(["nft", "-f", "-"], FirewallScripts.ForNftables(plan, tables)), plan);
        return plan.IPv6;
    }

    /// <summary>
    /// The two families cannot be replaced together. IPv6 comes first if it is redirected, so that a host without
    /// ip6tables or without NAT for IPv6 gets an error and no rules, instead of rules that only look complete.
    /// </summary>
    private async Task<IPv6Handling> InstallWithIptablesAsync(RedirectionPlan plan, CancellationToken cancellationToken)
    {
        var ipv4 = Require(await run(["iptables-save", "-t", "nat"], ""));
        var ipv6 = await run(["ip6tables-save"], "");
        plan = await FitToNodeAsync(plan, ipv6.Output, cancellationToken);
        if (plan.IPv6 == IPv6Handling.Redirect)
        {
            await RestoreIPv6Async(plan, ipv6);
        }

        Require(await RestoreAsync("iptables-restore", FirewallScripts.ForIptables(plan, ipv4)));
        if (plan.IPv6 != IPv6Handling.Redirect)
        {
            await RestoreIPv6Async(plan, ipv6);
        }

        return plan.IPv6;
    }

    private async Task RestoreIPv6Async(RedirectionPlan plan, ProgramRun listing)
    {
        // A host without ip6tables has no earlier rules to remove, so its fault matters only if there are rules to add.
        if (FirewallScripts.ForIp6tables(plan, listing.Output) is { } script)
        {
            Require(listing, plan);
            Require(await RestoreAsync("ip6tables-restore", script), plan);
        }
    }

    private Task<ProgramRun> RestoreAsync(string program, string script) =>
        run([program, "--wait", "--noflush"], script);

    /// <param name="earlier">The listing of the current IPv6 rules.</param>
    private async Task<RedirectionPlan> FitToNodeAsync(
        RedirectionPlan plan,
        string earlier,
        CancellationToken cancellationToken
    )
    {
        if (!(isIPv6Node ?? FirewallScripts.HasRedirection(earlier)))
        {
            return plan.FindIPv6Value() is { } value
                ? throw Fail(
                    $"invalid value {GoQuote.Quote(value)}: IPv6 is redirected only if the agent responds and advertises an IPv6 address"
                )
                : plan;
        }

        List<string> networks = [];
        foreach (var network in plan.ExcludedNetworks)
        {
            networks.AddRange(await ResolveAsync(network, cancellationToken));
        }

        return plan with
        {
            IPv6 = IPv6Handling.Redirect,
            ExcludedNetworks = networks,
        };
    }

    /// <summary>The firewall's programs would fail for a host name that has no address of their family.</summary>
    private static async Task<IEnumerable<string>> ResolveAsync(string network, CancellationToken cancellationToken)
    {
        if (char.IsAsciiDigit(network[0]) || IPFamily.IPv6.Includes(network))
        {
            return [network];
        }

        try
        {
            // A rule cannot have the zone of a link-local address.
            var addresses = await NameLookups.Shared.ResolveAsync(network, cancellationToken);
            return addresses.Select(static it => it.Unmap().ToString().Split('%')[0]);
        }
        catch (SocketException failure)
        {
            throw Fail($"cannot resolve the excluded host {GoQuote.Quote(network)}: {failure.Message}");
        }
    }

    private static string Require(ProgramRun result) => result.Fault is { } fault ? throw Fail(fault) : result.Output;

    /// <summary>
    /// Requires the success of a step with IPv6 rules, which a host may not support. A fault names the failed program,
    /// and nftables also quotes the failed rule.
    /// </summary>
    private static void Require(ProgramRun result, RedirectionPlan plan) =>
        Require(
            result.Fault is { } fault
            && plan.IPv6 == IPv6Handling.RejectInbound
            && fault.Contains("ip6", StringComparison.Ordinal)
                ? result with
                {
                    Fault =
                        $"{fault}\nIf the firewall lacks support for IPv6, install that "
                        + "support. To let IPv6 connections "
                        + "bypass the proxy instead, pass -reject-inbound-ipv6=false.",
                }
                : result
        );

    private static CommandException Fail(string cause) => new($"Error setting up traffic redirection rules: {cause}");
}
