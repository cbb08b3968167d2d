using Praetor.Foundation.Ids;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Server.Requests;

namespace Praetor.Server.Diagnosis;

/// <summary>Reports the running servers of this datacenter that belong to other Raft clusters.</summary>
internal static class OtherClusters
{
    public static IEnumerable<Finding> Find(ServerDirectory directory)
    {
        var own = directory.ClusterId();
        var alive = directory.Own().Where(static it => it.IsAlive).Select(static it => it.Server).ToList();
        var ownServers = alive.Where(directory.IsInOwnCluster);
        return from server in alive
            where directory.IsInOtherCluster(server)
            group server by server.RaftClusterId into other
            select new Finding
            {
                Severity = HealthStatus.Critical,
                Kind = FindingKinds.TwoClusters,
                Problem =
                    $"Two clusters run in this datacenter. This cluster has {Describe(own, ownServers)}. "
                    + $"The other cluster has {Describe(other.Key, other)}",
                Remedy =
                    "Stop the servers of the cluster that you do not need. "
                    + "Follow \"Two clusters run in one datacenter\" in docs/howto/recover-a-cluster.md",
            };
    }

    private static string Describe(RaftClusterId? id, IEnumerable<ServerMember> servers) =>
        $"the servers {string.Join(", ", servers.Select(static it => $"{it.Name} at {it.Address.Address}"))} ({(id is null ? "no Raft cluster ID" : $"Raft cluster ID {id}")})";
}
