using Praetor.Model.Catalog;

namespace Praetor.Http.Catalog;

/// <summary>
/// Implements <c>translate_wan_addrs</c>. In responses about another datacenter, it replaces the addresses of nodes and
/// services with their tagged address <c>wan</c>, if they have one.
/// </summary>
internal static class WanAddresses
{
    private const string Wan = "wan";

    public static Node Translate(Node node) =>
        Find(node.TaggedAddresses) is { } address ? node with { Address = address } : node;

    public static ServiceNode Translate(ServiceNode instance)
    {
        var service = instance.ServiceTaggedAddresses?.GetValueOrDefault(Wan);
        return instance with
        {
            Address = Find(instance.TaggedAddresses) ?? instance.Address,
            ServiceAddress = service is { Address.Length: > 0 } ? service.Address : instance.ServiceAddress,
            ServicePort = service is { Port: > 0 } ? service.Port : instance.ServicePort,
        };
    }

    public static CheckServiceNode Translate(CheckServiceNode instance) =>
        instance with
        {
            Node = instance.Node is { } node ? Translate(node) : null,
            Service = instance.Service is { } service ? Translate(service) : null,
        };

    public static NodeServices? Translate(NodeServices? node) =>
        node is null
            ? null
            : node with
            {
                Node = node.Node is { } registered ? Translate(registered) : null,
                Services = node.Services is { } services
                    ? new SortedList<string, NodeService>(
                        services.ToDictionary(static it => it.Key, static it => Translate(it.Value)),
                        StringComparer.Ordinal
                    )
                    : null,
            };

    public static NodeServiceList Translate(NodeServiceList node) =>
        node with
        {
            Node = node.Node is { } registered ? Translate(registered) : null,
            Services = node.Services?.Select(Translate).ToList(),
        };

    private static NodeService Translate(NodeService service) =>
        service.TaggedAddresses?.GetValueOrDefault(Wan) is { Address.Length: > 0 } wan
            ? service with
            {
                Address = wan.Address,
                Port = wan.Port > 0 ? wan.Port : service.Port,
            }
            : service;

    private static string? Find(IReadOnlyDictionary<string, string>? tagged) =>
        tagged?.GetValueOrDefault(Wan) is { Length: > 0 } address ? address : null;
}
