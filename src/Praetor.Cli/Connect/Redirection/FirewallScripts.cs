using System.Text.RegularExpressions;

namespace Praetor.Cli.Connect.Redirection;

/// <summary>
/// A plan in the languages of the two firewalls. The kernel applies a script as a whole or not at all, and it replaces
/// an earlier one.
/// </summary>
internal static partial class FirewallScripts
{
    private const string Table = "ip consul_proxy";
    private const string InboundChain = "CONSUL_PROXY_INBOUND";
    private const string OutboundChain = "CONSUL_PROXY_OUTPUT";

    /// <summary>
    /// The input of <c>nft -f -</c>. The table is created first, because deleting a missing one fails.
    /// </summary>
    public static string ForNftables(RedirectionPlan plan) =>
        LinesOf([
            $"add table {Table}",
            $"delete table {Table}",
            $"add table {Table}",
            .. NftChain("prerouting", plan.Inbound()),
            .. NftChain("output", plan.Outbound()),
        ]);

    /// <summary>The input of <c>iptables-restore --noflush</c>, for which declaring a chain empties it.</summary>
    /// <param name="present">
    /// The output of <c>iptables-save -t nat</c>. Its jumps to our chains, or to Consul's, are removed.
    /// </param>
    public static string ForIptables(RedirectionPlan plan, string present) =>
        LinesOf([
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

    // The priority is that of iptables' table nat.
    private static IEnumerable<string> NftChain(string hook, IEnumerable<NatRule> rules) =>
        rules
            .Select(rule => $"add rule {Table} {hook} {NftRule(rule)}")
            .Prepend($"add chain {Table} {hook} {{ type nat hook {hook} priority -100; }}");

    private static string NftRule(NatRule rule) =>
        WordsOf(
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
        WordsOf(
            $"-A {chain} -p {rule.Protocol}",
            rule.User is null ? null : $"-m owner --uid-owner {rule.User}",
            rule.Network is null ? null : $"-d {rule.Network}",
            rule.Port is null ? null : $"--dport {rule.Port}",
            rule.LocalPort is { } port ? $"-j REDIRECT --to-ports {port}"
                : rule.Target is { } target ? $"-j DNAT --to-destination {target}"
                : "-j RETURN"
        );

    private static string WordsOf(params string?[] words) => string.Join(' ', words.OfType<string>());

    private static string LinesOf(IEnumerable<string> lines) => string.Concat(lines.Select(static line => line + "\n"));

    [GeneratedRegex(@"^-A ((?:PREROUTING|OUTPUT) (?:.* )?-j CONSUL_(?:PROXY|DNS)_\w+)$", RegexOptions.Multiline)]
    private static partial Regex EarlierJump();
}
