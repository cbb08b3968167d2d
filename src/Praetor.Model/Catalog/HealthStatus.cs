namespace Praetor.Model.Catalog;

/// <summary>The states of a check.</summary>
public static class HealthStatus
{
    /// <summary>In queries: whatever the state.</summary>
    public const string Any = "any";

    public const string Passing = "passing";

    /// <summary>It works, but someone should look.</summary>
    public const string Warning = "warning";

    /// <summary>It does not work; DNS leaves it out.</summary>
    public const string Critical = "critical";

    /// <summary>In aggregates, and in the one check of an imported instance: someone took it out of service.</summary>
    public const string Maintenance = "maintenance";

    /// <summary>Whether a check may be in this state.</summary>
    public static bool IsValid(string status) => status is Passing or Warning or Critical;

    /// <summary>Whether a check in this state keeps traffic away from its instance.</summary>
    public static bool IsDown(string status) => status is Critical or Maintenance;

    /// <summary>Whether a check represents the maintenance mode of a node or an instance.</summary>
    public static bool IsMaintenanceCheck(string checkId) =>
        checkId == "_node_maintenance" || checkId.StartsWith("_service_maintenance:", StringComparison.Ordinal);
}
