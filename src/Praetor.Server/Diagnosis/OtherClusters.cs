using Praetor.Foundation.Ids;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Server.Requests;

namespace Praetor.Server.Diagnosis;

/// <summary>Reports the running servers of this datacenter that belong to other Raft clusters.</summary>
internal static class OtherClusters
{
    public static IEnumerable<Finding> Find(ServerDirectory directory)
    {
        var own = directory.ClusterId();
        var alive = directory.Own().Where(static it => it.IsAlive).Select(static it => it.Server).ToList();
        var ownNames = alive.Where(directory.IsInOwnCluster).Select(static it => it.Name);
        return from server in alive
            where directory.IsInOtherCluster(server)
            group server.Name by server.RaftClusterId into other
            select new Finding
            {
                Severity = HealthStatus.Critical,
                Kind = FindingKinds.TwoClusters,
                Problem =
                    $"Two clusters run in this datacenter. This cluster has {Describe(own, ownNames)}. "
                    + $"{CompareAge(other.Key, own)} cluster has {Describe(other.Key, other)}",
                Remedy =
                    "Stop the servers of the cluster that you do not need. "
                    + "Follow \"Two clusters run in one datacenter\" in docs/howto/recover-a-cluster.md",
            };
    }

    private static string Describe(RaftClusterId? id, IEnumerable<string> names) =>
        $"the servers {string.Join(", ", names)} ({(id is null ? "no Raft cluster ID" : $"Raft cluster ID {id}")})";

    private static string CompareAge(RaftClusterId? other, RaftClusterId? own)
    {
        if (other is null || own is null)
        {
            return "The other";
        }

        return other.IsOlderThan(own) ? "An older" : "A newer";
    }
}
