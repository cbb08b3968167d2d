using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;

namespace Praetor.Http.Catalog;

/// <summary>
/// Changes the addresses in a response as this agent's settings require. An unchanged instance or list stays the same
/// object, so that its cached encoding is used.
/// </summary>
/// <param name="IsAcrossWan">
/// Whether <c>translate_wan_addrs</c> applies. Nodes and services then get the tagged addresses that
/// <see cref="AddressChoice"/> selects.
/// </param>
/// <param name="IsIPv6Node">Whether the virtual IPs in the tagged addresses get their IPv6 form.</param>
internal readonly record struct AddressTranslation(bool IsAcrossWan, bool IsIPv6Node)
{
    // A terminating gateway appends a colon and the name of a service.
    private const string VirtualTag = "consul-virtual";

    public IReadOnlyList<Node>? Translate(IReadOnlyList<Node>? nodes) =>
        IsAcrossWan ? nodes?.Select(Translate).ToList() : nodes;

    public IReadOnlyList<ServiceNode>? Translate(IReadOnlyList<ServiceNode>? instances) =>
        IsAcrossWan || IsIPv6Node ? instances?.Select(Translate).ToList() : instances;

    public IReadOnlyList<CheckServiceNode>? Translate(IReadOnlyList<CheckServiceNode>? instances)
    {
        for (var at = 0; (IsAcrossWan || IsIPv6Node) && at < instances?.Count; at++)
        {
            if (Changes(instances[at].Service))
            {
                return [.. instances.Select(Translate)];
            }
        }

        return instances;
    }

    public CheckServiceNode Translate(CheckServiceNode instance) =>
        Changes(instance.Service)
            ? instance with
            {
                Node = instance.Node is { } node ? Translate(node) : null,
                Service = instance.Service is { } service ? Translate(service) : null,
            }
            : instance;

    public NodeServices? Translate(NodeServices? node)
    {
        if (node is null || !(IsAcrossWan || IsIPv6Node))
        {
            return node;
        }

        var translation = this;
        return node with
        {
            Node = node.Node is { } registered ? Translate(registered) : null,
            Services = node.Services is { } services
                ? new SortedList<string, NodeService>(
                    services.ToDictionary(static it => it.Key, it => translation.Translate(it.Value)),
                    StringComparer.Ordinal
                )
                : null,
        };
    }

    public NodeServiceList Translate(NodeServiceList node) =>
        IsAcrossWan || IsIPv6Node
            ? node with
            {
                Node = node.Node is { } registered ? Translate(registered) : null,
                Services = node.Services?.Select(Translate).ToList(),
            }
            : node;

    public NodeService Translate(NodeService service)
    {
        var tagged = service.TaggedAddresses;
        if (IsIPv6Node && HasVirtualIP(tagged))
        {
            service = service with { TaggedAddresses = ToIPv6(tagged) };
        }

        return IsAcrossWan
            ? service with
            {
                Address = AddressChoice.Choose(service.Address, tagged, isAcrossWan: true).Any,
                Port = AddressChoice.ChooseWanPort(service.Port, tagged),
            }
            : service;
    }

    private ServiceNode Translate(ServiceNode instance)
    {
        var tagged = instance.ServiceTaggedAddresses;
        if (IsIPv6Node && HasVirtualIP(tagged))
        {
            instance = instance with { ServiceTaggedAddresses = ToIPv6(tagged) };
        }

        return IsAcrossWan
            ? instance with
            {
                Address = AddressChoice.Choose(instance.Address, instance.TaggedAddresses, isAcrossWan: true).Any,
                ServiceAddress = AddressChoice.Choose(instance.ServiceAddress, tagged, isAcrossWan: true).Any,
                ServicePort = AddressChoice.ChooseWanPort(instance.ServicePort, tagged),
            }
            : instance;
    }

    private Node Translate(Node node) =>
        IsAcrossWan
            ? node with
            {
                Address = AddressChoice.Choose(node.Address, node.TaggedAddresses, isAcrossWan: true).Any,
            }
            : node;

    private bool Changes(NodeService? service) => IsAcrossWan || (IsIPv6Node && HasVirtualIP(service?.TaggedAddresses));

    private static bool HasVirtualIP([NotNullWhen(true)] IReadOnlyDictionary<string, ServiceAddress>? tagged) =>
        tagged is { Count: > 0 } && tagged.Keys.Any(IsVirtualTag);

    private static bool IsVirtualTag(string tag) => tag.StartsWith(VirtualTag, StringComparison.Ordinal);

    private static WireMap<ServiceAddress> ToIPv6(IReadOnlyDictionary<string, ServiceAddress> tagged) =>
        WireMap.From(
            tagged.Select(static it =>
                IsVirtualTag(it.Key)
                    ? KeyValuePair.Create(it.Key, it.Value with { Address = VirtualIPForms.ToIPv6(it.Value.Address) })
                    : it
            )
        );
}
