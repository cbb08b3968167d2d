using System.Text.RegularExpressions;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>
/// Translates a redirection plan into scripts for nftables and iptables. The kernel applies a script atomically, and
/// the script replaces the rules of an earlier run.
/// </summary>
internal static partial class FirewallScripts
{
    private const string Table = "ip consul_proxy";
    private const string IPv6Table = "ip6 consul_proxy";
    private const string InboundChain = "CONSUL_PROXY_INBOUND";
    private const string OutboundChain = "CONSUL_PROXY_OUTPUT";

    /// <summary>
    /// The input of <c>nft -f -</c>. The table is created first, because deleting a missing one fails.
    /// </summary>
    /// <param name="present">The output of <c>nft list tables</c>.</param>
    public static string ForNftables(RedirectionPlan plan, string present) =>
        JoinLines([
            $"add table {Table}",
            $"delete table {Table}",
            $"add table {Table}",
            .. NftChain("prerouting", plan.Inbound()),
            .. NftChain("output", plan.Outbound()),
            .. NftIPv6Table(plan, present),
        ]);

    /// <summary>The input of <c>iptables-restore --noflush</c>, for which declaring a chain empties it.</summary>
    /// <param name="present">
    /// The output of <c>iptables-save -t nat</c>. Its jumps to our chains, or to Consul's, are removed.
    /// </param>
    public static string ForIptables(RedirectionPlan plan, string present) =>
        JoinLines([
            "*nat",
            $":{InboundChain} - [0:0]",
            $":{OutboundChain} - [0:0]",
            .. EarlierJump().Matches(present).Select(static jump => $"-D {jump.Groups[1].Value}"),
            .. plan.Inbound().Select(static rule => IptablesRule(InboundChain, rule)),
            .. plan.Outbound().Select(static rule => IptablesRule(OutboundChain, rule)),
            $"-A PREROUTING -j {InboundChain}",
            $"-A OUTPUT -j {OutboundChain}",
            "COMMIT",
        ]);

    /// <summary>The input of <c>ip6tables-restore --noflush</c>; null if there is nothing to add or remove.</summary>
    /// <param name="present">The output of <c>ip6tables-save</c>.</param>
    public static string? ForIp6tables(RedirectionPlan plan, string present)
    {
        const string Jump = $"INPUT -j {InboundChain}";
        List<string> lines = present.Contains($"-A {Jump}\n", StringComparison.Ordinal) ? [$"-D {Jump}"] : [];
        if (plan.RejectsInboundIPv6)
        {
            lines.AddRange([
                .. plan.InboundExclusions().Select(static rule => IptablesRule(InboundChain, rule)),
                $"-A {InboundChain} ! -i lo -p tcp --tcp-flags SYN,ACK SYN -j REJECT --reject-with tcp-reset",
                // The jump comes first, because an earlier rule of the host could accept the connection.
                $"-I {Jump}",
            ]);
        }

        return lines.Count > 0 ? JoinLines(["*filter", $":{InboundChain} - [0:0]", .. lines, "COMMIT"]) : null;
    }

    /// <summary>Mentions IPv6 only if there is something to add or remove, because a kernel may lack IPv6.</summary>
    private static List<string> NftIPv6Table(RedirectionPlan plan, string present)
    {
        List<string> lines = present.Contains($"table {IPv6Table}\n", StringComparison.Ordinal)
            ? [$"delete table {IPv6Table}"]
            : [];
        if (plan.RejectsInboundIPv6)
        {
            lines.AddRange([
                $"add table {IPv6Table}",
                $"add chain {IPv6Table} input {{ type filter hook input priority 0; }}",
                .. plan.InboundExclusions().Select(static rule => $"add rule {IPv6Table} input {NftRule(rule)}"),
                // Only the first packet of a connection matches, so replies to outbound connections still arrive.
                $"add rule {IPv6Table} input iif != lo tcp flags & (syn | ack) == syn reject with tcp reset",
            ]);
        }

        return lines;
    }

    // Priority -100 matches the nat table of iptables.
    private static IEnumerable<string> NftChain(string hook, IEnumerable<NatRule> rules) =>
        rules
            .Select(rule => $"add rule {Table} {hook} {NftRule(rule)}")
            .Prepend($"add chain {Table} {hook} {{ type nat hook {hook} priority -100; }}");

    private static string NftRule(NatRule rule) =>
        JoinWords(
            $"meta l4proto {rule.Protocol}",
            rule.User is null ? null : $"meta skuid {NftValue(rule.User)}",
            rule.Network is null ? null : $"ip daddr {NftValue(rule.Network)}",
            rule.Port is null ? null : $"{rule.Protocol} dport {NftValue(rule.Port.Replace(':', '-'))}",
            rule.LocalPort is { } port ? $"redirect to :{port}"
                : rule.Target is { } target ? $"dnat to {target}"
                : "return"
        );

    /// <summary>A name is quoted, so that nftables does not read it as a keyword.</summary>
    private static string NftValue(string value) => char.IsAsciiDigit(value[0]) ? value : $"\"{value}\"";

    private static string IptablesRule(string chain, NatRule rule) =>
        JoinWords(
            $"-A {chain} -p {rule.Protocol}",
            rule.User is null ? null : $"-m owner --uid-owner {rule.User}",
            rule.Network is null ? null : $"-d {rule.Network}",
            rule.Port is null ? null : $"--dport {rule.Port}",
            rule.LocalPort is { } port ? $"-j REDIRECT --to-ports {port}"
                : rule.Target is { } target ? $"-j DNAT --to-destination {target}"
                : "-j RETURN"
        );

    private static string JoinWords(params string?[] words) => string.Join(' ', words.OfType<string>());

    private static string JoinLines(IEnumerable<string> lines) =>
        string.Concat(lines.Select(static line => line + "\n"));

    [GeneratedRegex(@"^-A ((?:PREROUTING|OUTPUT) (?:.* )?-j CONSUL_(?:PROXY|DNS)_\w+)$", RegexOptions.Multiline)]
    private static partial Regex EarlierJump();
}
