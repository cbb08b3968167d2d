using System.Buffers.Binary;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>The encoded record data of one version of a service's instance list. All threads share it.</summary>
internal sealed class ServiceRecords(InstanceRecords[] instances)
{
    /// <summary>The caller must not change the array.</summary>
    public InstanceRecords[] Instances { get; } = instances;

    /// <summary>
    /// The IPv4 addresses for the fast path of A queries. Empty unless every instance has a distinct IPv4 address.
    /// </summary>
    public uint[] DistinctAddresses => field ??= Collect();

    /// <summary>Whether any instance has a host name as its address.</summary>
    public bool HasHostNames { get; } =
        Array.Exists(
            instances,
            static it =>
                (
                    it.AddressFor(RecordType.Any).HostName
                    ?? it.AddressFor(RecordType.A).HostName
                    ?? it.AddressFor(RecordType.Aaaa).HostName
                )
                    is not null
        );

    private uint[] Collect()
    {
        var addresses = new uint[Instances.Length];
        for (var i = 0; i < addresses.Length; i++)
        {
            if (Instances[i].AddressFor(RecordType.A) is not { Type: RecordType.A, Data: { } data })
            {
                return [];
            }

            addresses[i] = BinaryPrimitives.ReadUInt32BigEndian(data);
        }

        return addresses.Distinct().Count() == addresses.Length ? addresses : [];
    }
}
