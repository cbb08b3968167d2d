using System.Buffers.Binary;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>Plans the SOA and NS records of a zone.</summary>
internal sealed class ZoneAnswers(DnsSettings settings, TimeProvider time, Random random)
{
    // Consul also returns at most three NS records.
    private const int ServersMax = 3;

    // Caches the numeric fields of the SOA record, which change once a second.
    private byte[] _soaTail = [];
    private long _soaSerial = -1;

    /// <summary>
    /// Returns the SOA record. Its serial number is the Unix time, because the zone changes constantly.
    /// </summary>
    public Record Soa(Zone zone)
    {
        var serial = time.GetUtcNow().ToUnixTimeSeconds();
        if (serial != _soaSerial)
        {
            _soaTail = new byte[20];
            BinaryPrimitives.WriteUInt32BigEndian(_soaTail, (uint)serial);
            BinaryPrimitives.WriteUInt32BigEndian(_soaTail.AsSpan(4), settings.SoaRefresh);
            BinaryPrimitives.WriteUInt32BigEndian(_soaTail.AsSpan(8), settings.SoaRetry);
            BinaryPrimitives.WriteUInt32BigEndian(_soaTail.AsSpan(12), settings.SoaExpire);
            BinaryPrimitives.WriteUInt32BigEndian(_soaTail.AsSpan(16), settings.SoaMinTtl);
            _soaSerial = serial;
        }

        return new Record(
            RecordType.Soa,
            settings.SoaMinTtl,
            zone.Name,
            Name: zone.Master,
            SecondName: zone.Contact,
            Tail: _soaTail
        );
    }

    /// <summary>
    /// Adds NS records for up to three random servers. For an SOA query, the SOA record is the answer and the NS
    /// records go into the authority section.
    /// </summary>
    public void AddServers(
        ResponsePlan plan,
        Question question,
        RecordType type,
        IReadOnlyList<CheckServiceNode> servers
    )
    {
        if (type == RecordType.Soa)
        {
            plan.Add(Soa(question.Authority));
        }

        CheckServiceNode[] order = [.. servers];
        random.Shuffle(order);
        var named = 0;
        foreach (var server in order)
        {
            if (named == ServersMax)
            {
                break;
            }

            if (server.Node is not { } node || !IsHostLabel(node.Name))
            {
                continue;
            }

            var records = question.Zone.GetRecords(node);
            if (records.Name is not { } name)
            {
                continue;
            }

            named++;
            var record = new Record(RecordType.NS, settings.NodeTtl, question.Zone.Name, Name: name);
            if (type == RecordType.Soa)
            {
                plan.AddAuthority(record);
            }
            else
            {
                plan.Add(record);
            }

            if (records.Addresses.Default is { Data: { } address, Type: var addressType })
            {
                plan.AddExtra(new Record(addressType, settings.NodeTtl, name, address));
            }
        }
    }

    /// <summary>Whether a node name has the length and characters of a host label (RFC 1123 section 2.1).</summary>
    private static bool IsHostLabel(string name) =>
        name.Length is > 0 and <= DnsName.LabelLengthMax
        && name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');
}
