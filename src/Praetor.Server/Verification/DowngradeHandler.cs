using Praetor.Acl.Authorizer;
using Praetor.Foundation.Wire;
using Praetor.Mesh.Entries;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Operations;
using Praetor.Server.Catalog;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Verification;

/// <summary><c>Praetor.DowngradeReport</c>: lists what in the state bars the way back to Consul 1.16.</summary>
internal static class DowngradeHandler
{
    private const string Templated = "templated policies";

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
                            Obstacles = [.. ObstaclesIn(view), .. UnenforcedRules.In(view, settings.Acl)],
                        },
                    cancellationToken
                )
        );

    private static IEnumerable<DowngradeObstacle> ObstaclesIn(StateView view)
    {
        IEnumerable<(string Kind, string Name, string Uses)> found =
        [
            .. view.ConfigEntries(null).Value.Select(static it => (it.Kind, it.Name, NewerIn(it))),
            .. EntryChecks
                .ChainsThatStopConsul(view.EntrySet(null).Value)
                .Select(static name =>
                    (ConfigEntryKinds.ServiceSplitter, name, "nested header changes, which crash Consul")
                ),
            .. view.NodeDumps(null, peer: "").Value.SelectMany(NewerIn),
            .. view.PreparedQueries(null)
                .Value.Where(static it => it.Service.SamenessGroup.Length > 0)
                .Select(static it => ("query", it.ID, "SamenessGroup")),
            .. view.AclTokens()
                .Where(static it => it.TemplatedPolicies?.Count > 0)
                .Select(static it => ("token", it.AccessorID, Templated)),
            .. view.AclRoles()
                .Where(static it => it.TemplatedPolicies?.Count > 0)
                .Select(static it => ("role", it.Name, Templated)),
            .. view.AclBindingRules()
                .Where(static it => it.BindType is "policy" or "templated-policy")
                .Select(static it => ("binding-rule", it.ID, $"the bind type {it.BindType}")),
            .. view.AclAuthMethods()
                .Where(static it => it.Type == "oidc")
                .Select(static it => ("auth-method", it.Name, "the type oidc")),
        ];
        return found
            .Where(static it => it.Uses.Length > 0)
            .Select(static it => new DowngradeObstacle
            {
                Kind = it.Kind,
                Name = it.Name,
                Uses = it.Uses,
            });
    }

    private static IEnumerable<(string Kind, string Name, string Uses)> NewerIn(NodeDump node) =>
        [
            .. (node.Services ?? []).Select(it => ("service", $"{node.Node}/{it.ID}", NewerCatalogFields.In(it))),
            .. (node.Checks ?? []).Select(it => ("check", $"{node.Node}/{it.CheckID}", NewerCatalogFields.In(it))),
        ];

    private static string NewerIn(ConfigEntry entry)
    {
        try
        {
            return string.Join(", ", NewerFields.In(entry));
        }
        catch (WireFormatException)
        {
            // An entry from a snapshot is first decoded here. It must not hide the others.
            return "fields that cannot be decoded";
        }
    }
}
