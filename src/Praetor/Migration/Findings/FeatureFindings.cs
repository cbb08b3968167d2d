using Praetor.Foundation.Text;
using Praetor.Mesh.Intentions;
using Praetor.Model.Membership;
using Praetor.Model.Versions;

namespace Praetor.Migration.Findings;

/// <summary>
/// Finds the records whose features Praetor would not accept beside the cluster's Consul servers. For example, Consul
/// 1.21 has session checks, but counts as 1.19.2, which has none.
/// </summary>
internal static class FeatureFindings
{
    public static IEnumerable<Finding> Examine(ClusterInventory cluster)
    {
        var level = cluster
            .Members.Where(static it => it.IsServer)
            .Select(static it => MemberVersion.ReadLevel(it.Tags))
            .Append(FeatureLevel.Latest)
            .Min();
        return FindMissingFeatures(cluster, level)
            .Concat(level < FeatureLevel.Consul122 ? FindSessionChecks(cluster) : []);
    }

    /// <summary>
    /// An older release stores a session check without its <c>SessionName</c>, and treats it as an ordinary check.
    /// Praetor would apply the same log entries by other rules.
    /// </summary>
    private static IEnumerable<Finding> FindSessionChecks(ClusterInventory cluster) =>
        from node in cluster.Nodes
        from check in node.Checks
        where check is { Type: "session", Definition.SessionName: "" }
        select new Finding(
            Severity.WouldBreak,
            Areas.Catalog,
            $"check {GoQuote.Quote(check.CheckID)} on node {GoQuote.Quote(node.Name)}",
            "This Consul release treats a check of the type session as an ordinary check, but Praetor follows Consul 1.22. The two can disagree about the sessions of that node, and so about who holds a lock.",
            "Deregister the check. Then run `consul snapshot save -stale` on each server, so that the conversion does not apply the check's log entries again."
        );

    private static IEnumerable<Finding> FindMissingFeatures(ClusterInventory cluster, FeatureLevel level) =>
        from it in ListRecords(cluster)
        let used = FeatureSearch.In(it.Record)
        where used?.Level > level
        select new Finding(
            Severity.WouldBreak,
            it.Area,
            it.Subject,
            $"The record uses {used.MissingIn(level)}. Beside these servers, Praetor accepts only the features of Consul {level.ConsulRelease}. It would reject writes of the record, and would not let a Consul server join.",
            used.Level <= FeatureLevel.Consul122
                ? "Upgrade Consul to 1.22 first, or remove the feature from the record."
                : "Remove the feature from the record until the migration is complete."
        );

    private static IEnumerable<(string Area, string Subject, object Record)> ListRecords(ClusterInventory cluster) =>
        [
            .. from node in cluster.Nodes
            from it in node.Services
            select (Areas.Catalog, $"service {GoQuote.Quote(it.ID)} on node {GoQuote.Quote(node.Name)}", it),
            .. from node in cluster.Nodes
            from it in node.Checks
            select (Areas.Catalog, $"check {GoQuote.Quote(it.CheckID)} on node {GoQuote.Quote(node.Name)}", it),
            .. from it in cluster.Entries select (Areas.ConfigEntries, $"{it.Kind} {GoQuote.Quote(it.Name)}", it),
            .. from it in cluster.Intentions
            select (Areas.Intentions, $"intention {ConsulEnforcement.GetName(it)}", it),
            .. from it in cluster.Acls?.Tokens ?? [] select (Areas.Acl, TokenPermissions.DescribeToken(it), it),
            .. from it in cluster.Acls?.Roles ?? [] select (Areas.Acl, $"role {GoQuote.Quote(it.Name)}", it),
            .. from it in cluster.BindingRules select (Areas.Acl, $"binding rule {it.ID}", it),
        ];
}
