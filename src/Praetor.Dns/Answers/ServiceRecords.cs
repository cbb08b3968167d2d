using System.Buffers.Binary;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>
/// What one version of a service's instances contributes to the answers of a zone. Shared by all threads.
/// </summary>
internal sealed class ServiceRecords(InstanceRecords[] instances)
{
    /// <summary>The caller must not change the array.</summary>
    public InstanceRecords[] Instances => instances;

    /// <summary>
    /// The addresses for a question of type A in the usual case, where each instance has one of its own and an answer
    /// needs no checks. Empty otherwise.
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
