using System.Text.RegularExpressions;
using Praetor.Configuration;
using Praetor.Foundation.Text;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the agent settings with which Praetor would not start, would not find its cluster, or would do less than
/// Consul.
/// </summary>
internal static partial class ConfigurationFindings
{
    private const string Provider = "provider=";

    public static IEnumerable<Finding> Examine(
        AgentInventory? agent,
        LocalInventory? local,
        Func<string, string?> faultOfJoin
    )
    {
        // Also check the running agent's entries, which include those from command-line flags. Keep only the provider
        // and service arguments, because Consul may truncate a quoted value when it redacts secrets.
        var running = (agent?.JoinEntries ?? []).Select(static entry =>
            string.Join(
                ' ',
                entry
                    .Split(' ')
                    .Where(static it =>
                        it.StartsWith(Provider, StringComparison.Ordinal)
                        || it.StartsWith("service=", StringComparison.Ordinal)
                    )
            )
        );
        return
        [
            .. CheckJoinEntries($"retry_join of agent {GoQuote.Quote(agent?.Name ?? "")}", running, faultOfJoin),
            .. local is null ? [] : CheckFiles(local, faultOfJoin),
        ];
    }

    private static IEnumerable<Finding> CheckFiles(LocalInventory local, Func<string, string?> faultOfJoin)
    {
        string GetSubject(string source) => $"configuration in {(source.Length > 0 ? source : local.Paths)}";

        if (local.Outcome.Config is not { } config)
        {
            return local.Outcome.Problems.Select(problem => new Finding(
                Severity.WouldBreak,
                Areas.Configuration,
                GetSubject(problem.Source),
                $"Praetor would not start: {QuotedValue().Replace(problem.Text, "")}",
                "Correct the files and run the command again, because an error can hide other findings. If the agent gets the setting from a flag, pass the setting with -hcl."
            ));
        }

        return
        [
            .. CheckTlsFiles(GetSubject(""), local.TlsFault),
            .. CheckJoinEntries(GetSubject(config.GetSource("retry_join")), config.Join.RetryJoin, faultOfJoin),
            .. CheckJoinEntries(GetSubject(config.GetSource("retry_join_wan")), config.Join.RetryJoinWan, faultOfJoin),
            .. CheckJoinEntries(
                GetSubject(config.GetSource("primary_gateways")),
                config.Join.PrimaryGateways,
                faultOfJoin
            ),
            .. config
                .WarningsAboutIgnoredKeys()
                .Select(warning => DescribeIgnoredKey(GetSubject(config.GetSource(warning.Key)), warning)),
        ];
    }

    private static Finding DescribeIgnoredKey(string subject, ConfigProblem warning) =>
        warning.Key.StartsWith("connect.virtual_ip_cidr_", StringComparison.Ordinal)
            ? new(
                Severity.BehavesDifferently,
                Areas.Configuration,
                subject,
                $"{warning.Text}. If the setting changes the range, the virtual IPs of all services would change.",
                "Move the virtual IPs back to Consul's default range before you migrate, and restart the clients that have cached them."
            )
            : new(
                Severity.BehavesDifferently,
                Areas.Configuration,
                subject,
                $"{warning.Text}.",
                "Make sure that you do not depend on the setting. See docs/compatibility/configuration.md."
            );

    private static IEnumerable<Finding> CheckTlsFiles(string subject, string? fault) =>
        fault is null
            ? []
            :
            [
                new(
                    Severity.WouldBreak,
                    Areas.Configuration,
                    subject,
                    $"Praetor would not start, because it cannot use the TLS files: {fault}",
                    "Give the agent an ECDSA or RSA key. If a file cannot be opened, run the command as the agent's user and in the agent's working directory."
                ),
            ];

    /// <summary>The finding does not quote the entry, which can contain the credentials for the cloud.</summary>
    private static IEnumerable<Finding> CheckJoinEntries(
        string subject,
        IEnumerable<string> entries,
        Func<string, string?> faultOfJoin
    ) =>
        from entry in entries
        where entry.Contains(Provider, StringComparison.Ordinal)
        let fault = faultOfJoin(entry)
        where fault is not null
        select new Finding(
            Severity.WouldBreak,
            Areas.Configuration,
            subject,
            $"Cloud auto-join would find no servers: {fault}",
            "Join the servers by a DNS name or by their addresses."
        );

    /// <summary>
    /// Matches the end of a configuration error, where the loader quotes the file's content. The quoted content is a
    /// value of the wrong type or a bare identifier.
    /// </summary>
    [GeneratedRegex(@", value: '.*|(?<=IDENT) .*")]
    private static partial Regex QuotedValue();
}
