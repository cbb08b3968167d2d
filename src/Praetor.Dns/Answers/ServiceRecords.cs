using System.Buffers.Binary;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>The encoded record data of one version of a service's instance list. All threads share it.</summary>
internal sealed class ServiceRecords(InstanceRecords[] instances)
{
    /// <summary>The caller must not change the array.</summary>
    public InstanceRecords[] Instances => instances;

    /// <summary>
    /// The IPv4 addresses for the fast path of A queries. Empty unless every instance has a distinct IPv4 address.
    /// </summary>
    public uint[] DistinctAddresses => field ??= Collect();

    private uint[] Collect()
    {
        var addresses = new uint[instances.Length];
        for (var i = 0; i < addresses.Length; i++)
        {
            if (instances[i].AddressFor(RecordType.A) is not { Type: RecordType.A, Data: { } data })
            {
                return [];
            }

            addresses[i] = BinaryPrimitives.ReadUInt32BigEndian(data);
        }

        return addresses.Distinct().Count() == addresses.Length ? addresses : [];
    }
}
