using Praetor.Configuration;

namespace Praetor.Migration.Findings;

/// <summary>
/// Decides what would break or behave differently if a Consul cluster ran Praetor. Each area calls the code that makes
/// the decision in a running agent, so that the two cannot disagree. A difference in docs/compatibility that can hurt a
/// migration belongs either in one of the areas or in <see cref="NotCheckable"/>.
/// </summary>
internal static class MigrationCheck
{
    /// <param name="local">Null if the operator has named no configuration files.</param>
    /// <param name="faultOfJoin">
    /// Says why Praetor does not support an entry of <c>retry_join</c> that names a provider.
    /// </param>
    public static List<Finding> Run(ClusterInventory cluster, LocalInventory? local, Func<string, string?> faultOfJoin)
    {
        var permissions = TokenPermissions.FromInventory(cluster);
        IEnumerable<Finding> findings =
        [
            .. cluster.Unread,
            .. VersionFindings.Examine(cluster),
            .. FeatureFindings.Examine(cluster),
            .. AclFindings.Examine(cluster, permissions),
            .. AuthMethodFindings.Examine(cluster),
            .. RegistrationFindings.Examine(cluster, permissions),
            .. ConfigEntryFindings.Examine(cluster),
            .. ExposedPathFindings.Examine(cluster, local?.Outcome.Config?.Ports ?? PortsConfig.Default),
            .. LimitFindings.Examine(cluster),
            .. IntentionFindings.Examine(cluster),
            .. CAFindings.Examine(cluster.CA, local?.Outcome.Config),
            .. ConfigurationFindings.Examine(cluster.Agent, local, faultOfJoin),
        ];
        return [.. findings.Distinct().OrderBy(static it => it.Severity)];
    }
}
