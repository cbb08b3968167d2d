using Praetor.Model.Catalog;

namespace Praetor.Grpc.Messages;

/// <summary>Converts an instance with its node and checks between the model and <c>service.proto</c>.</summary>
internal static class InstanceMessage
{
    public static Protos.CheckServiceNode ToMessage(this CheckServiceNode instance) =>
        new()
        {
            Node = instance.Node?.ToMessage(),
            Service = instance.Service?.ToMessage(),
            Checks = { instance.Checks.Each(CheckMessage.ToMessage) },
        };

    public static CheckServiceNode ToRecord(this Protos.CheckServiceNode message) =>
        new()
        {
            Node = message.Node?.ToRecord(),
            Service = message.Service?.ToRecord(),
            Checks = message.Checks.ToRecords(CheckMessage.ToRecord),
        };

    private static Protos.Node ToMessage(this Node node) =>
        new()
        {
            Id = node.ID,
            Name = node.Name,
            Address = node.Address,
            Datacenter = node.Datacenter,
            TaggedAddresses = { node.TaggedAddresses.ToPairs() },
            Meta = { node.Meta.ToPairs() },
            RaftIndex = CommonMessages.ToIndexMessage(node),
            Partition = node.Partition,
            PeerName = node.PeerName,
            Locality = node.Locality?.ToMessage(),
        };

    private static Node ToRecord(this Protos.Node message) =>
        new()
        {
            ID = message.Id,
            Name = message.Name,
            Address = message.Address,
            Datacenter = message.Datacenter,
            TaggedAddresses = message.TaggedAddresses.ToMap(),
            Meta = message.Meta.ToMap(),
            CreateIndex = message.RaftIndex?.CreateIndex ?? 0,
            ModifyIndex = message.RaftIndex?.ModifyIndex ?? 0,
            Partition = message.Partition,
            PeerName = message.PeerName,
            Locality = message.Locality?.ToRecord(),
        };

    private static Protos.NodeService ToMessage(this NodeService service) =>
        new()
        {
            Kind = service.Kind,
            Id = service.ID,
            Service = service.Service,
            Tags = { service.Tags ?? [] },
            Address = service.Address,
            Meta = { service.Meta.ToPairs() },
            Port = service.Port,
            Ports = { service.Ports.Each(ToMessage) },
            Weights = service.Weights?.ToMessage(),
            EnableTagOverride = service.EnableTagOverride,
            Proxy = service.Proxy.ToMessage(),
            Connect = service.Connect.ToMessage(),
            LocallyRegisteredAsSidecar = service.LocallyRegisteredAsSidecar,
            RaftIndex = CommonMessages.ToIndexMessage(service),
            TaggedAddresses =
            {
                service.TaggedAddresses.Each(static pair => new Protos.AddressPair
                {
                    Key = pair.Key,
                    Value = pair.Value.ToMessage(),
                }),
            },
            EnterpriseMeta = new(),
            SocketPath = service.SocketPath,
            PeerName = service.PeerName,
            Locality = service.Locality?.ToMessage(),
        };

    private static NodeService ToRecord(this Protos.NodeService message) =>
        new()
        {
            Kind = message.Kind,
            ID = message.Id,
            Service = message.Service,
            Tags = message.Tags.ToTexts(),
            Address = message.Address,
            Meta = message.Meta.ToMap(),
            Port = message.Port,
            Ports = message.Ports.ToRecords(ToRecord),
            Weights = message.Weights?.ToRecord(),
            EnableTagOverride = message.EnableTagOverride,
            Proxy = (message.Proxy ?? new()).ToRecord(),
            Connect = (message.Connect ?? new()).ToRecord(),
            LocallyRegisteredAsSidecar = message.LocallyRegisteredAsSidecar,
            CreateIndex = message.RaftIndex?.CreateIndex ?? 0,
            ModifyIndex = message.RaftIndex?.ModifyIndex ?? 0,
            TaggedAddresses = message.TaggedAddresses.ToMap(static pair =>
                (pair.Key, (pair.Value ?? new()).ToRecord())
            ),
            SocketPath = message.SocketPath,
            PeerName = message.PeerName,
            Locality = message.Locality?.ToRecord(),
        };

    private static Protos.NamedPort ToMessage(NamedPort port) =>
        new()
        {
            Name = port.Name,
            Port = port.Port,
            IsDefault = port.Default,
        };

    private static NamedPort ToRecord(Protos.NamedPort message) =>
        new()
        {
            Name = message.Name,
            Port = message.Port,
            Default = message.IsDefault,
        };

    private static Protos.Weights ToMessage(this Weights weights) =>
        new() { Passing = weights.Passing, Warning = weights.Warning };

    private static Weights ToRecord(this Protos.Weights message) =>
        new() { Passing = message.Passing, Warning = message.Warning };

    private static Protos.ServiceAddress ToMessage(this ServiceAddress address) =>
        new() { Address = address.Address, Port = address.Port };

    private static ServiceAddress ToRecord(this Protos.ServiceAddress message) =>
        new() { Address = message.Address, Port = message.Port };

    private static Protos.ServiceConnect ToMessage(this ServiceConnect connect) =>
        new() { Native = connect.Native, PeerMeta = connect.PeerMeta?.ToMessage() };

    private static ServiceConnect ToRecord(this Protos.ServiceConnect message) =>
        new() { Native = message.Native, PeerMeta = message.PeerMeta?.ToRecord() };

    private static Protos.PeeringServiceMeta ToMessage(this PeeringServiceMeta meta) =>
        new()
        {
            Sni = { meta.Sni ?? [] },
            SpiffeId = { meta.SpiffeID ?? [] },
            Protocol = meta.Protocol,
        };

    private static PeeringServiceMeta ToRecord(this Protos.PeeringServiceMeta message) =>
        new()
        {
            Sni = message.Sni.ToTexts(),
            SpiffeID = message.SpiffeId.ToTexts(),
            Protocol = message.Protocol,
        };
}
