using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>What one version of a service's instances contributes to the answers of a zone. Shared by all threads.</summary>
internal sealed class ServiceRecords(InstanceRecords[] instances)
{
    private byte[][]? _v4;
    private byte[][]? _v6;

    /// <summary>The caller must not change the array.</summary>
    public InstanceRecords[] Instances => instances;

    /// <summary>
    /// The addresses for a question of type A or AAAA in the usual case, where each instance has one of its own and an answer needs
    /// no checks. Empty otherwise.
    /// </summary>
    public byte[][] DistinctAddresses(RecordType type) =>
        type switch
        {
            RecordType.A => _v4 ??= Collect(type),
            RecordType.Aaaa => _v6 ??= Collect(type),
            _ => [],
        };

    private byte[][] Collect(RecordType type)
    {
        var seen = new HashSet<UInt128>(instances.Length);
        var addresses = new byte[instances.Length][];
        for (var i = 0; i < addresses.Length; i++)
        {
            var address = instances[i].AddressFor(type);
            if (address.Data is not { } data || address.Type != type || !seen.Add(ServiceAnswers.KeyOf(data)))
            {
                return [];
            }

            addresses[i] = data;
        }

        return addresses;
    }
}
