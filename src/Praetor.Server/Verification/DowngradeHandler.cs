using Praetor.Acl.Authorizer;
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
                .. ExternalCatalog.ListDowngradeObstacles(view),
                .. UnenforcedRules.In(view, settings.Acl, level),
            ],
        };
}
