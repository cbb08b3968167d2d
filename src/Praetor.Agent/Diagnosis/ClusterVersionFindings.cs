using Praetor.Gossip.Serf;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Versions;

namespace Praetor.Agent.Diagnosis;

/// <summary>Reports the agents that are too old for the cluster, and a hold of the cluster version. Pure.</summary>
internal static class ClusterVersionFindings
{
    /// <param name="status">The leader's reply.</param>
    /// <param name="members">The members of the LAN pool that the client may see.</param>
    public static IEnumerable<Finding> Examine(ClusterVersionStatus status, IEnumerable<SerfMember> members)
    {
        foreach (var conflict in status.Conflicts ?? [])
        {
            yield return new Finding
            {
                Severity = HealthStatus.Critical,
                Kind = FindingKinds.ServerTooOld,
                Problem = conflict,
                Remedy =
                    "Upgrade or migrate that server, or change the records that this command lists: praetor operator downgrade-check -consul=RELEASE",
            };
        }

        var level = FeatureLevel.FromVersion(status.Version, status.ConsulRelease);
        List<string> older =
        [
            .. from member in members
            where member.Status == MemberStatus.Alive && member.Tags.GetValueOrDefault("role") == MemberRoles.Client
            where MemberVersion.ReadLevel(member.Tags) < FeatureLevel.Min(level, FeatureLevel.AllFeatures)
            select member.Name,
        ];
        if (older.Count > 0)
        {
            yield return new Finding
            {
                Severity = HealthStatus.Warning,
                Kind = FindingKinds.OlderAgents,
                Problem =
                    $"Client agents do not support cluster {level}, and ignore its access rules and other features: {ClusterFindings.FormatList(older)}",
                Remedy = "Upgrade these agents before you use newer features. See docs/compatibility/promise.md",
            };
        }

        if (status.Held)
        {
            yield return new Finding
            {
                Severity = Finding.Note,
                Kind = FindingKinds.VersionHeld,
                Problem = $"An operator holds the cluster at {level}",
                Remedy = "To allow newer features, run: praetor operator cluster-version -release",
            };
        }
    }
}
