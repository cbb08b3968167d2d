using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Server.Requests;

namespace Praetor.Server.Catalog;

/// <summary>
/// Rejects the fields of services and checks that Consul 1.16 does not have, while a Consul server is a member. That
/// server would drop the fields, and would then have another state than Praetor's servers.
/// </summary>
internal static class NewerCatalogFields
{
    /// <summary>The name of the newer field that the service uses; empty if it uses none.</summary>
    public static string In(NodeService service) => service.Ports?.Count > 0 ? "Ports" : "";

    /// <summary>The name of the newer field that the check uses; empty if it uses none.</summary>
    public static string In(HealthCheck check) => check.Definition.SessionName.Length > 0 ? "SessionName" : "";

    /// <summary>Returns the error for the first record with a newer field, or null.</summary>
    public static string? FaultOf(
        IEnumerable<NodeService> services,
        IEnumerable<HealthCheck> checks,
        ServerDirectory servers
    )
    {
        var use =
            services
                .Where(static it => In(it).Length > 0)
                .Select(static it => $"service {GoQuote.Quote(it.ID)} uses {In(it)}")
                .FirstOrDefault()
            ?? checks
                .Where(static it => In(it).Length > 0)
                .Select(static it => $"check {GoQuote.Quote(it.CheckID)} uses {In(it)}")
                .FirstOrDefault();
        return use is not null && servers.ConsulServer(inAnyDatacenter: false) is { } server
            ? $"{use}, which Consul 1.16 does not have, and the server {GoQuote.Quote(server)} runs Consul. Remove the field, or migrate that server first"
            : null;
    }
}
