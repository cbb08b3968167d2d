using Praetor.Foundation.Text;
using Praetor.Model.Membership;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the agents that do not run the free edition of Consul 1.16 to 1.22, whose protocols Praetor implements.
/// </summary>
internal static class VersionFindings
{
    /// <summary>
    /// From this version on, intentions are config entries, and Envoy enforces them without asking the agent.
    /// </summary>
    public static readonly Version IntentionsAreEntries = new(1, 9);

    private static readonly Version Implemented = new(1, 16);
    private static readonly Version Unknown = new(1, 23);

    public static IEnumerable<Finding> Examine(ClusterInventory cluster) =>
        cluster.Members.Where(static it => !MemberVersion.IsPraetor(it.Tags)).Select(CheckMember).OfType<Finding>();

    private static Finding? CheckMember(Member member)
    {
        var text = MemberVersion.ReadText(member.Tags);
        var subject = $"{(member.IsServer ? "server" : "client agent")} {GoQuote.Quote(member.Name)}";
        Finding Found(Severity severity, string problem, string remedy) =>
            new(severity, Areas.Version, subject, problem, remedy);

        return MemberVersion.Parse(member.Tags) switch
        {
            null => Found(
                Severity.NotChecked,
                "The agent announces no version.",
                "Run `consul version` on the node, and compare the result with 1.16 to 1.22."
            ),
            _ when text.Contains("+ent", StringComparison.Ordinal) => Found(
                Severity.WouldBreak,
                $"The agent runs Consul Enterprise {text}. Praetor has no namespaces, admin partitions or network segments.",
                "Migrate the cluster to the free edition of Consul first."
            ),
            var version when version < IntentionsAreEntries && member.IsServer => Found(
                Severity.BehavesDifferently,
                $"There is no way back to Consul {text}. After the last old server has left, Praetor converts the state, and a server older than 1.9 can no longer join.",
                "If you want to be able to go back, upgrade Consul to 1.16 first. Migrate the primary datacenter before the others."
            ),
            var version when version < Implemented => Found(
                Severity.BehavesDifferently,
                $"The agent runs Consul {text}. Praetor behaves like Consul 1.16, so the migration is also an upgrade, and the way back is tested only to 1.16.",
                "Upgrade Consul to 1.16 first, or read Consul's upgrade notes for the versions in between."
            ),
            var version when version >= Unknown => Found(
                Severity.NotChecked,
                $"The agent runs Consul {text}. Praetor knows the releases up to 1.22, so this command cannot find the features that later releases have added.",
                "Rehearse the migration and the way back with a copy of this cluster."
            ),
            _ => null,
        };
    }
}
