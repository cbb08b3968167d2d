namespace Praetor.Model.Catalog;

/// <summary>The states of a check.</summary>
public static class HealthStatus
{
    /// <summary>Matches every state in a query.</summary>
    public const string Any = "any";

    public const string Passing = "passing";

    /// <summary>The target works, but needs attention.</summary>
    public const string Warning = "warning";

    /// <summary>The target does not work, and DNS responses omit it.</summary>
    public const string Critical = "critical";

    /// <summary>
    /// Maintenance mode. It appears in aggregated statuses, and in the single check of an imported instance.
    /// </summary>
    public const string Maintenance = "maintenance";

    /// <summary>Whether a check may be in this state.</summary>
    public static bool IsValid(string status) => status is Passing or Warning or Critical;

    /// <summary>Whether a check in this state keeps traffic away from its instance.</summary>
    public static bool IsDown(string status) => status is Critical or Maintenance;

    /// <summary>Whether a check represents the maintenance mode of a node or an instance.</summary>
    public static bool IsMaintenanceCheck(string checkId) =>
        checkId == "_node_maintenance" || checkId.StartsWith("_service_maintenance:", StringComparison.Ordinal);
}
