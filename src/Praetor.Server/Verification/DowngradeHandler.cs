using Praetor.Acl.Authorizer;
using Praetor.Model.Operations;
using Praetor.Model.Versions;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.Server.Versions;

namespace Praetor.Server.Verification;

/// <summary><c>Praetor.DowngradeReport</c>: lists what in the state bars the way back to Consul 1.16.</summary>
internal static class DowngradeHandler
{
    /// <summary>
    /// It needs the right of a snapshot: a list that left out what the caller may not read would say that nothing is in
    /// the way.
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
                                .. UnenforcedRules.In(view, settings.Acl),
                            ],
                        },
                    cancellationToken
                )
        );
}
