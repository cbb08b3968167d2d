using System.Buffers.Binary;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>The encoded record data of a service instance in one zone.</summary>
internal sealed class InstanceRecords
{
    private const ushort Priority = 1;

    public InstanceRecords(Zone zone, CheckServiceNode instance)
    {
        var node = instance.Node ?? new Node();
        var service = instance.Service ?? new NodeService();
        Node = zone.GetRecords(node);
        var isAcrossWan = zone.IsAcrossWan(node);
        var tagged = service.TaggedAddresses;
        var port = isAcrossWan ? AddressChoice.ChooseWanPort(service.EffectivePort, tagged) : service.EffectivePort;
        var choice = AddressChoice.Choose(service.Address, tagged, isAcrossWan);
        OwnAddresses = choice.Any.Length > 0 ? Addresses.Parse(choice) : null;
        SrvAddress = (OwnAddresses ?? Node.Addresses).Default;
        SrvHead = new byte[6];
        BinaryPrimitives.WriteUInt16BigEndian(SrvHead, Priority);
        BinaryPrimitives.WriteUInt16BigEndian(SrvHead.AsSpan(2), ComputeWeight(service.Weights, instance.Checks));
        BinaryPrimitives.WriteUInt16BigEndian(SrvHead.AsSpan(4), (ushort)Math.Clamp(port, 0, ushort.MaxValue));
        var isNodeAddress = OwnAddresses is null && !Node.IsTranslated;
        Target = SrvAddress.HostName ?? (isNodeAddress ? Node.Name : AddressName(zone, node));
        Identity = $"{node.Name}:{SrvAddress.Text}:{port}";
    }

    /// <summary>The node it runs on.</summary>
    public NodeRecords Node { get; }

    /// <summary>Priority, weight and port.</summary>
    public byte[] SrvHead { get; }

    /// <summary>The target of the SRV record, or null if no valid DNS name can be built for it.</summary>
    public byte[]? Target { get; }

    /// <summary>The address of <see cref="Target"/>: the instance's own, or else that of its node.</summary>
    public CatalogAddress SrvAddress { get; }

    /// <summary>The key for removing duplicate SRV records: node name, address and port.</summary>
    public string Identity { get; }

    private Addresses? OwnAddresses { get; }

    /// <summary>Returns the instance's address for a query type, or its node's address if it has none.</summary>
    public CatalogAddress AddressFor(RecordType type) =>
        OwnAddresses?.For(type) is { Text.Length: > 0 } own ? own : Node.Addresses.For(type);

    private byte[]? AddressName(Zone zone, Node node) =>
        SrvAddress.Data is { } data
            ? DnsName.FromText(
                node.PeerName.Length > 0
                    ? $"{Convert.ToHexStringLower(data)}.addr.{zone.Text}"
                    : $"{Convert.ToHexStringLower(data)}.addr.{node.Datacenter}.{zone.Text}"
            )
            : null;

    /// <summary>The weight for the worst of its checks.</summary>
    private static ushort ComputeWeight(Weights? weights, IReadOnlyList<HealthCheck>? checks)
    {
        var weight = weights?.Passing ?? 1;
        foreach (var check in checks ?? [])
        {
            switch (check.Status)
            {
                case HealthStatus.Passing:
                    break;
                case HealthStatus.Warning:
                    weight = weights?.Warning ?? 1;
                    break;
                default:
                    return 0;
            }
        }

        return (ushort)Math.Clamp(weight, 0, ushort.MaxValue);
    }
}
