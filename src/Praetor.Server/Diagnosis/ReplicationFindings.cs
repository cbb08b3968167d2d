using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Server.Leadership;

namespace Praetor.Server.Diagnosis;

/// <summary>Reports the tables that the leader of a secondary datacenter fails to replicate.</summary>
internal sealed class ReplicationFindings(ServerMetrics metrics, ServerSettings settings, TimeProvider time)
{
    // Rounds also fail during an election in the primary datacenter, and until a new server has joined the WAN pool.
    private static readonly TimeSpan FailingMin = TimeSpan.FromSeconds(20);

    private readonly ReplicationMetrics[] _tables =
    [
        metrics.PolicyReplication,
        metrics.RoleReplication,
        metrics.TokenReplication,
        metrics.Replication,
        metrics.FederationReplication,
    ];

    public IEnumerable<Finding> List(Authorizer permissions)
    {
        var failing = (
            from table in _tables
            let failure = table.Failure
            where failure is not null && time.GetElapsedTime(failure.Since) >= FailingMin
            select (table.Content, failure.Error)
        ).ToList();
        if (failing.Count == 0 || !permissions.Allows(AclResource.Operator, AclAccess.Read, ""))
        {
            yield break;
        }

        // An error can name any config entry.
        var maySeeErrors = permissions.Allows(AclResource.Acl, AclAccess.Write, "");
        yield return new Finding
        {
            Severity = HealthStatus.Warning,
            Kind = FindingKinds.Replication,
            Problem =
                $"Replication from the primary datacenter {settings.PrimaryDatacenter} is failing for "
                + string.Join(", ", failing.Select(static it => it.Content)),
            Detail = maySeeErrors ? string.Join("; ", failing.Select(static it => it.Error).Distinct()) : "",
            Remedy =
                "Read the errors in the leader's log. Check the connection to the primary datacenter, "
                + "the replication token, and `praetor operator cluster-version`",
        };
    }
}
