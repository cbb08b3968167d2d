using Praetor.Model.Catalog;

namespace Praetor.Http.Catalog;

/// <summary>
/// Replaces null lists with empty lists in catalog and health records. Consul returns <c>[]</c> for them, and clients
/// iterate without a null check. An instance with named ports also gets its default port, except in the list of a
/// node's services, where Consul 1.22 omits that port too.
/// </summary>
internal static class Normalized
{
    public static CheckServiceNode Create(CheckServiceNode instance) =>
        instance with
        {
            Service = instance.Service is { } service ? Create(NamedPorts.ShowDefault(service)) : null,
            Checks = [.. (instance.Checks ?? []).Select(Create)],
        };

    public static NodeService Create(NodeService service) =>
        service.Tags is null ? service with { Tags = [] } : service;

    public static HealthCheck Create(HealthCheck check) =>
        check.ServiceTags is null ? check with { ServiceTags = [] } : check;

    public static ServiceNode Create(ServiceNode instance) =>
        NamedPorts.ShowDefault(instance.ServiceTags is null ? instance with { ServiceTags = [] } : instance);

    /// <summary>Consul's JSON has <c>AutoHostRewrite</c> only if the value is true.</summary>
    public static GatewayService Create(GatewayService link) =>
        link.AutoHostRewrite is false ? link with { AutoHostRewrite = null } : link;

    public static NodeServices? Create(NodeServices? node)
    {
        if (node?.Services is not { } services)
        {
            return node;
        }

        var normalized = new SortedList<string, NodeService>(services.Count, StringComparer.Ordinal);
        foreach (var (id, service) in services)
        {
            normalized.Add(id, Create(service));
        }

        return node with
        {
            Services = normalized,
        };
    }

    public static NodeServiceList Create(NodeServiceList list) =>
        list.Services is { } services ? list with { Services = [.. services.Select(Create)] } : list;
}
