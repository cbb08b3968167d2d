using Praetor.Model.Catalog;

namespace Praetor.Http.Catalog;

/// <summary>
/// Implements <c>translate_wan_addrs</c>. In responses about another datacenter, it replaces the addresses of nodes and
/// services with the tagged addresses that <see cref="AddressChoice"/> selects.
/// </summary>
internal static class WanAddresses
{
    public static Node Translate(Node node) =>
        node with
        {
            Address = AddressChoice.Choose(node.Address, node.TaggedAddresses, isAcrossWan: true).Any,
        };

    public static ServiceNode Translate(ServiceNode instance)
    {
        var tagged = instance.ServiceTaggedAddresses;
        return instance with
        {
            Address = AddressChoice.Choose(instance.Address, instance.TaggedAddresses, isAcrossWan: true).Any,
            ServiceAddress = AddressChoice.Choose(instance.ServiceAddress, tagged, isAcrossWan: true).Any,
            ServicePort = AddressChoice.ChooseWanPort(instance.ServicePort, tagged),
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
        service with
        {
            Address = AddressChoice.Choose(service.Address, service.TaggedAddresses, isAcrossWan: true).Any,
            Port = AddressChoice.ChooseWanPort(service.Port, service.TaggedAddresses),
        };
}
