using Praetor.Foundation.Text;
using Praetor.Mesh.Gateways;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Diagnosis;
using static System.FormattableString;

namespace Praetor.Mesh.Findings;

/// <summary>Reports the routes that API gateways have rejected, with the reason from each route's status. Pure.</summary>
public static class RouteFindings
{
    /// <summary>Returns one finding for each gateway, which explains the first of its rejected routes.</summary>
    /// <param name="routes">The HTTP routes and TCP routes that the reader may see.</param>
    public static IEnumerable<Finding> List(IEnumerable<ConfigEntry> routes) =>
        from rejection in routes.SelectMany(FindRejections)
        group rejection by rejection.Gateway into rejections
        let count = rejections.Count()
        select new Finding
        {
            Severity = HealthStatus.Warning,
            Kind = FindingKinds.ProxyRejects,
            Problem = Invariant($"{rejections.Key}: The gateway rejects {count} of its routes"),
            Detail = rejections.First().Reason,
            Remedy =
                "Correct or delete the route. Check the names of its gateway and its services. The services of an "
                + "http-route need the protocol http in their service-defaults",
            Service = rejections.Key,
        };

    private static IEnumerable<(string Gateway, string Reason)> FindRejections(ConfigEntry entry)
    {
        IGatewayRoute route = entry.Kind == ConfigEntryKinds.HttpRoute ? entry.As<HttpRoute>() : entry.As<TcpRoute>();
        var failed = (route.Status.Conditions ?? []).Where(static it => it.Status == "False").ToList();

        // If the route itself is invalid, the condition of each gateway says only that the route was not accepted.
        var invalid = failed.Find(static it => it.Type == Conditions.Accepted);
        var services = string.Join(", ", route.ServiceNames().Distinct(StringComparer.Ordinal));
        return failed
            .Where(static it => it.Type == Conditions.Bound)
            .Select(it =>
                (
                    Gateway: NameCase.Lower(it.Resource?.Name ?? ""),
                    Reason: $"{entry.Kind} {route.Name} (to {services}): {(invalid ?? it).Message}"
                )
            )
            .DistinctBy(static it => it.Gateway, StringComparer.Ordinal);
    }
}
