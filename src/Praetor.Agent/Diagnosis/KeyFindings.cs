using Praetor.Gossip.Serf;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rotation;

namespace Praetor.Agent.Diagnosis;

/// <summary>Reports unencrypted remote backups, and an unfinished or missed rotation of the servers' CA. Pure.</summary>
internal static class KeyFindings
{
    private const string Guide = "docs/howto/an-administrator-has-left.md";

    /// <param name="members">The members of the LAN pool that the client may see.</param>
    /// <param name="isFromInit">Whether this agent was set up by <c>init</c> or <c>join</c>.</param>
    public static IEnumerable<Finding> Examine(
        List<AgentStatus> servers,
        IEnumerable<SerfMember> members,
        bool isFromInit
    )
    {
        if (servers.Exists(static it => it.Report?.BackupsUnencrypted == true))
        {
            yield return Warning(
                FindingKinds.Backup,
                "Backups leave the servers unencrypted, and contain every ACL token",
                "Run `praetor settings backup-encryption on < recovery.key`. To keep the backups unencrypted, repeat "
                    + "`praetor settings backups` with -unencrypted"
            );
        }

        var names = members
            .Where(static it => it.Status == MemberStatus.Alive)
            .ToLookup(static it => it.Tags.ContainsKey(TrustedCAsTag.Name), static it => it.Name);
        if (names[true].Any())
        {
            var others = names[false].Any() ? $". These nodes trust one CA: {FormatList(names[false])}" : "";
            yield return Warning(
                FindingKinds.Certificate,
                $"A rotation of the servers' CA is unfinished. These nodes trust two CAs: {FormatList(names[true])}{others}",
                $"Continue with `praetor machine ca` trust, use and finish. See {Guide}"
            );
        }

        if (
            isFromInit
            && servers.Exists(static it => it.Failure.Contains("unknown authority", StringComparison.Ordinal))
        )
        {
            yield return Warning(
                FindingKinds.Certificate,
                "This node does not trust the CA of a server. One of them may have missed a rotation of the servers' CA",
                $"On the node that has missed it, run `praetor machine ca` trust, use (only on a server) and finish. See {Guide}"
            );
        }
    }

    private static string FormatList(IEnumerable<string> names) =>
        ClusterFindings.FormatList([.. names.Order(StringComparer.Ordinal)]);

    private static Finding Warning(string kind, string problem, string remedy) =>
        new()
        {
            Severity = HealthStatus.Warning,
            Kind = kind,
            Problem = problem,
            Remedy = remedy,
        };
}
