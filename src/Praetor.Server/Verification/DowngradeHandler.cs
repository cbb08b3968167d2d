using Praetor.Acl.Authorizer;
using Praetor.Model.Operations;
using Praetor.Model.Versions;
using Praetor.Server.ExternalChecks;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.Server.Versions;

namespace Praetor.Server.Verification;

/// <summary>Handles <c>Praetor.DowngradeReport</c>, which lists the obstacles to a downgrade to Consul 1.16.</summary>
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
                        new DowngradeReport
                        {
                            Obstacles =
                            [
                                .. VersionObstacles.In(view, ClusterVersions.Consul),
                                .. ExternalCatalog.ListDowngradeObstacles(view),
                                .. UnenforcedRules.In(view, settings.Acl),
                            ],
                        },
                    cancellationToken
                )
        );
}
