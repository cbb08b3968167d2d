using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;

namespace Praetor.Agent.Registration;

/// <summary>Converts definitions to checks, with Consul's defaults.</summary>
internal static class CheckDefinitions
{
    /// <summary>The definition of a standalone check, with its effective ID.</summary>
    public static CheckType ToCheckType(CheckDefinition definition) =>
        definition.Type with
        {
            CheckID = GetId(definition),
        };

    /// <summary>The ID of a standalone check, which defaults to its name.</summary>
    public static string GetId(CheckDefinition definition) =>
        definition.ID.Length > 0 ? definition.ID : definition.Type.Name;

    /// <summary>
    /// A standalone check before its first run. Its interval and timeout are always shown, as in Consul.
    /// </summary>
    /// <param name="definition">What was registered.</param>
    /// <param name="node">The agent's node.</param>
    /// <param name="service">The check's service; null for a node-level check.</param>
    public static HealthCheck ToCheck(CheckDefinition definition, string node, NodeService? service) =>
        new()
        {
            Node = node,
            CheckID = GetId(definition),
            Name = definition.Type.Name,
            Status = definition.Type.Status.Length > 0 ? definition.Type.Status : HealthStatus.Critical,
            Notes = definition.Type.Notes,
            ServiceID = definition.ServiceID,
            ServiceName = service?.Service ?? "",
            ServiceTags = service?.Tags,
            Interval = definition.Type.Interval.ToString(),
            Timeout = definition.Type.Timeout.ToString(),
        };

    /// <summary>
    /// A service's check before its first run. Its interval and timeout are shown if they are set, as in Consul.
    /// </summary>
    /// <param name="type">What was registered.</param>
    /// <param name="node">The agent's node.</param>
    /// <param name="service">The service.</param>
    /// <param name="number">The check's position in its service, from 1. It is 0 if the service has one check.</param>
    public static HealthCheck ToCheck(CheckType type, string node, NodeService service, int number) =>
        new()
        {
            Node = node,
            CheckID =
                type.CheckID.Length > 0 ? type.CheckID
                : number == 0 ? $"service:{service.ID}"
                : string.Create(System.Globalization.CultureInfo.InvariantCulture, $"service:{service.ID}:{number}"),
            Name = type.Name.Length > 0 ? type.Name : $"Service '{service.Service}' check",
            Status = type.Status.Length > 0 ? type.Status : HealthStatus.Critical,
            Notes = type.Notes,
            ServiceID = service.ID,
            ServiceName = service.Service,
            ServiceTags = service.Tags,
            Type = CheckKinds.GetName(CheckKinds.Get(type)),
            Interval = TextOrNothing(type.Interval),
            Timeout = TextOrNothing(type.Timeout),
        };

    private static string TextOrNothing(GoDuration duration) => duration == GoDuration.Zero ? "" : duration.ToString();
}
