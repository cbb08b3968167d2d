using Microsoft.Extensions.Logging;
using Praetor.Model.Catalog;

namespace Praetor.Agent.Registration;

/// <summary>The critical checks that represent the maintenance mode of a node or a service.</summary>
public static partial class Maintenance
{
    /// <summary>The ID of the check that puts the whole node into maintenance.</summary>
    public const string NodeCheckId = "_node_maintenance";

    private const string ServicePrefix = "_service_maintenance:";

    /// <summary>The ID of the check that puts one service into maintenance.</summary>
    public static string FormatCheckId(string serviceId) => ServicePrefix + serviceId;

    /// <summary>Whether a check represents maintenance mode.</summary>
    public static bool Is(string checkId) =>
        checkId == NodeCheckId || checkId.StartsWith(ServicePrefix, StringComparison.Ordinal);

    internal static HealthCheck CreateNodeCheck(string node, string reason) =>
        new()
        {
            Node = node,
            CheckID = NodeCheckId,
            Name = "Node Maintenance Mode",
            Status = HealthStatus.Critical,
            Notes = reason.Length > 0 ? reason : DefaultReason("node"),
            Type = "maintenance",
        };

    internal static HealthCheck CreateServiceCheck(string node, NodeService service, string reason) =>
        new()
        {
            Node = node,
            CheckID = FormatCheckId(service.ID),
            Name = "Service Maintenance Mode",
            Status = HealthStatus.Critical,
            Notes = reason.Length > 0 ? reason : DefaultReason("service"),
            ServiceID = service.ID,
            ServiceName = service.Service,
            ServiceTags = service.Tags,
            Type = "maintenance",
        };

    /// <summary>Logs the start or the end of maintenance mode, with Consul's messages.</summary>
    internal static void Log(ILogger logger, HealthCheck check, bool isEnabled)
    {
        switch (check.CheckID == NodeCheckId, isEnabled)
        {
            case (true, true):
                LogNodeEntered(logger, check.Notes);
                break;
            case (true, false):
                LogNodeLeft(logger);
                break;
            case (false, true):
                LogServiceEntered(logger, check.ServiceID, check.Notes);
                break;
            case (false, false):
                LogServiceLeft(logger, check.ServiceID);
                break;
        }
    }

    private static string DefaultReason(string what) =>
        $"Maintenance mode is enabled for this {what}, but no reason was provided. This is a default message.";

    [LoggerMessage(LogLevel.Information, "Node entered maintenance mode: reason={Reason}")]
    private static partial void LogNodeEntered(ILogger logger, string reason);

    [LoggerMessage(LogLevel.Information, "Node left maintenance mode")]
    private static partial void LogNodeLeft(ILogger logger);

    [LoggerMessage(LogLevel.Information, "Service entered maintenance mode: service={Service} reason={Reason}")]
    private static partial void LogServiceEntered(ILogger logger, string service, string reason);

    [LoggerMessage(LogLevel.Information, "Service left maintenance mode: service={Service}")]
    private static partial void LogServiceLeft(ILogger logger, string service);
}
