using System.Text.RegularExpressions;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>
/// Translates a redirection plan into scripts for nftables and iptables. The kernel applies a script atomically, and
/// the script replaces the rules of an earlier run.
/// </summary>
internal static partial class FirewallScripts
{
    /// <summary>The name of the nftables table in each address family.</summary>
    public const string Table = "consul_proxy";

    private const string InboundChain = "CONSUL_PROXY_INBOUND";
    private const string OutboundChain = "CONSUL_PROXY_OUTPUT";

    /// <summary>
    /// The input of <c>nft -f -</c>. The IPv4 table is created first, because deleting a missing one fails. The script
    /// mentions IPv6 only if there is something to add or remove, because a kernel may lack IPv6.
    /// </summary>
    /// <param name="present">The output of <c>nft list tables</c>.</param>
    public static string ForNftables(RedirectionPlan plan, string present) =>
        JoinLines([
            $"add table ip {Table}",
            $"delete table ip {Table}",
            .. NftRedirection(plan, IPFamily.IPv4),
            .. HasNftIPv6Table(present) ? (string[])[$"delete table ip6 {Table}"] : [],
            .. plan.IPv6 == IPv6Handling.Redirect ? NftRedirection(plan, IPFamily.IPv6) : [],
            .. plan.IPv6 == IPv6Handling.RejectInbound ? NftRejection(plan) : [],
        ]);

    /// <param name="present">The output of <c>nft list tables</c>.</param>
    public static bool HasNftIPv6Table(string present) =>
        present.Contains($"table ip6 {Table}\n", StringComparison.Ordinal);

    /// <summary>Whether a listing of IPv6 rules has the redirection of an earlier run.</summary>
    /// <param name="present">The output of <c>ip6tables-save</c>, or of <c>nft list table</c> for our table.</param>
    public static bool HasRedirection(string present) =>
        present.Contains($"-A OUTPUT -j {OutboundChain}\n", StringComparison.Ordinal)
        || present.Contains("type nat hook output", StringComparison.Ordinal);

    /// <summary>The input of <c>iptables-restore --noflush</c>, for which declaring a chain empties it.</summary>
    /// <param name="present">
    /// The output of <c>iptables-save -t nat</c>. Its jumps to our chains, or to Consul's, are removed.
    /// </param>
    public static string ForIptables(RedirectionPlan plan, string present) =>
        JoinLines(NatTable(present, IptablesRedirection(plan, IPFamily.IPv4)));

    /// <summary>
    /// The input of <c>ip6tables-restore --noflush</c>; null if there is nothing to add or remove. Each table is a
    /// transaction of its own, so the table with the new rules precedes the table that loses the old rules.
    /// </summary>
    /// <param name="present">The output of <c>ip6tables-save</c>.</param>
    public static string? ForIp6tables(RedirectionPlan plan, string present)
    {
        var filter = Ip6tablesFilter(plan, present);
        if (plan.IPv6 == IPv6Handling.Redirect)
        {
            return JoinLines([.. NatTable(present, IptablesRedirection(plan, IPFamily.IPv6)), .. filter]);
        }

        string[] lines = [.. filter, .. HasRedirection(present) ? NatTable(present, rules: []) : []];
        return lines.Length > 0 ? JoinLines(lines) : null;
    }

    private static string[] NatTable(string present, string[] rules) =>
        [
            "*nat",
            $":{InboundChain} - [0:0]",
            $":{OutboundChain} - [0:0]",
            .. EarlierJump().Matches(present).Select(static jump => $"-D {jump.Groups[1].Value}"),
            .. rules,
            "COMMIT",
        ];

    private static string[] IptablesRedirection(RedirectionPlan plan, IPFamily family) =>
        [
            .. plan.Inbound(family).Select(static rule => IptablesRule(InboundChain, rule)),
            .. plan.Outbound(family).Select(static rule => IptablesRule(OutboundChain, rule)),
            $"-A PREROUTING -j {InboundChain}",
            $"-A OUTPUT -j {OutboundChain}",
        ];

    private static string[] Ip6tablesFilter(RedirectionPlan plan, string present)
    {
        const string Jump = $"INPUT -j {InboundChain}";
        List<string> lines = present.Contains($"-A {Jump}\n", StringComparison.Ordinal) ? [$"-D {Jump}"] : [];
        if (plan.IPv6 == IPv6Handling.RejectInbound)
        {
            lines.AddRange([
                .. plan.InboundExclusions(IPFamily.IPv6).Select(static rule => IptablesRule(InboundChain, rule)),
                $"-A {InboundChain} ! -i lo -p tcp --tcp-flags SYN,ACK SYN -j REJECT --reject-with tcp-reset",
                // The jump comes first, because an earlier rule of the host could accept the connection.
                $"-I {Jump}",
            ]);
        }

        return lines.Count > 0 ? ["*filter", $":{InboundChain} - [0:0]", .. lines, "COMMIT"] : [];
    }

    private static string[] NftRejection(RedirectionPlan plan) =>
        [
            $"add table ip6 {Table}",
            $"add chain ip6 {Table} input {{ type filter hook input priority 0; }}",
            .. plan.InboundExclusions(IPFamily.IPv6).Select(static rule => NftRule(IPFamily.IPv6, "input", rule)),
            // Only the first packet of a connection matches, so replies to outbound connections still arrive.
            $"add rule ip6 {Table} input iif != lo tcp flags & (syn | ack) == syn reject with tcp reset",
        ];

    private static string[] NftRedirection(RedirectionPlan plan, IPFamily family) =>
        [
            $"add table {family.Keyword} {Table}",
            .. NftChain(family, "prerouting", plan.Inbound(family)),
            .. NftChain(family, "output", plan.Outbound(family)),
        ];

    // Priority -100 matches the nat table of iptables.
    private static IEnumerable<string> NftChain(IPFamily family, string hook, IEnumerable<NatRule> rules) =>
        rules
            .Select(rule => NftRule(family, hook, rule))
            .Prepend($"add chain {family.Keyword} {Table} {hook} {{ type nat hook {hook} priority -100; }}");

    private static string NftRule(IPFamily family, string chain, NatRule rule) =>
        JoinWords(
            $"add rule {family.Keyword} {Table} {chain} meta l4proto {rule.Protocol}",
            rule.User is null ? null : $"meta skuid {NftValue(rule.User)}",
            rule.Network is null ? null : $"{family.Keyword} daddr {NftValue(rule.Network)}",
            rule.Port is null ? null : $"{rule.Protocol} dport {NftValue(rule.Port.Replace(':', '-'))}",
            rule.LocalPort is { } port ? $"redirect to :{port}"
                : rule.Target is { } target ? $"dnat to {target}"
                : "return"
        );

    /// <summary>A name is quoted, so that nftables does not read it as a keyword.</summary>
    private static string NftValue(string value) =>
        char.IsAsciiDigit(value[0]) || IPFamily.IPv6.Includes(value) ? value : $"\"{value}\"";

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
