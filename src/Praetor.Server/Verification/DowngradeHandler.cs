using Praetor.Acl.Authorizer;
using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.Model.Versions;
using Praetor.Server.ExternalChecks;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server.Verification;

/// <summary>Handles <c>Praetor.DowngradeReport</c>, which lists the obstacles to a downgrade to Consul.</summary>
internal static class DowngradeHandler
{
    /// <summary>
    /// Requires <c>acl:write</c>, like a snapshot, because a filtered list could wrongly report no obstacles.
    /// </summary>
    public static void AddTo(MethodTable table, BlockingQuery queries, ServerSettings settings) =>
        table.Add(
            VerificationMethods.DowngradeReport,
            ServedBy.UpToDateServer,
            (request, caller, cancellationToken) =>
                queries.RunCheckedAsync<DowngradeReport>(
                    request with
                    {
                        MinQueryIndex = 0,
                    },
                    caller,
                    _ => caller.Permissions.Require(AclResource.Acl, AclAccess.Write),
                    (view, _, _) =>
                        Report(view, FeatureLevel.FromVersion(ClusterVersions.Consul, request.ConsulRelease), settings),
                    cancellationToken
                )
        );

    private static DowngradeReport Report(StateView view, FeatureLevel level, ServerSettings settings) =>
        new()
        {
            Obstacles =
            [
                .. VersionObstacles.In(view, level),
                .. ListUnnamedSessionChecks(view, level),
                .. ExternalCatalog.ListDowngradeObstacles(view),
                .. UnenforcedRules.In(view, settings.Acl, level),
            ],
        };

    /// <summary>
    /// An older Consul stores a session check without <c>SessionName</c> completely, so the version gate ignores the
    /// record. But that Consul would disagree with Praetor about the sessions of the node.
    /// </summary>
    private static IEnumerable<DowngradeObstacle> ListUnnamedSessionChecks(StateView view, FeatureLevel level) =>
        from check in view.ChecksInState(watch: null, HealthStatus.Any, peer: "").Value
        where level < FeatureLevel.Consul122 && check is { Type: "session", Definition.SessionName: "" }
        select new DowngradeObstacle
        {
            Kind = "check",
            Name = $"{check.Node}/{check.CheckID}",
            Uses = "the type session; Consul and Praetor could disagree about who holds a lock",
        };
}
