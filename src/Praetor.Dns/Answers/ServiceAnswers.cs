using System.Buffers.Binary;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;

namespace Praetor.Dns.Answers;

/// <summary>
/// Plans the response to a service lookup, without duplicates. Instances are shuffled, unless a prepared query has
/// ordered them. Planning stops one record past the limit, so that truncation can be detected. Not thread-safe.
/// </summary>
internal sealed class ServiceAnswers(DnsSettings settings, Random random)
{
    private readonly HashSet<UInt128> _addresses = [];
    private readonly HashSet<string> _identities = new(StringComparer.Ordinal);
    private readonly RandomOrder _order = new(random);

    /// <summary>Adds SRV records, each with its target's address.</summary>
    public void AddServices(
        ResponsePlan plan,
        Question question,
        ReadOnlySpan<byte> name,
        in Found found,
        int answersMax
    )
    {
        _identities.Clear();
        var isOrdered = question.Lookup is Lookup.Query;
        var ttl = found.Ttl ?? question.ServiceTtl;
        var instances = question.Zone.GetRecords(found.Instances ?? []).Instances;
        _order.Begin(instances.Length);
        for (var i = 0; i < instances.Length && plan.Answers.Length <= answersMax; i++)
        {
            var records = instances[isOrdered ? i : _order.Next()];
            // If the target is the queried name itself, use the node instead to avoid a loop.
            var isItself = records.SrvAddress.HostName is { } host && DnsName.AreSame(name, host);
            var (target, address) = isItself
                ? (records.Node.Name, records.Node.Addresses.Default)
                : (records.Target, records.SrvAddress);
            if (target is null || !_identities.Add(records.Identity))
            {
                continue;
            }

            plan.Add(new Record(RecordType.Srv, ttl, null, records.SrvHead, target));
            if (address.Data is { } data)
            {
                plan.AddExtra(new Record(address.Type, ttl, target, data));
            }
            else
            {
                plan.AddHostExtras(address, ttl, found);
            }

            if (settings.NodeMetaTxt && records.Node.Name is { } node)
            {
                foreach (var text in records.Node.Texts)
                {
                    plan.AddExtra(new Record(RecordType.Txt, ttl, node, text));
                }
            }
        }
    }

    /// <summary>
    /// Adds the instances' IP addresses. If there are none, adds a CNAME for one instance's host name.
    /// </summary>
    public void AddAddresses(
        ResponsePlan plan,
        Question question,
        ReadOnlySpan<byte> name,
        RecordType type,
        in Found found,
        int answersMax
    )
    {
        var isOrdered = question.Lookup is Lookup.Query;
        var ttl = found.Ttl ?? question.ServiceTtl;
        var limit = settings.ARecordLimit > 0 ? settings.ARecordLimit : int.MaxValue;
        var wanted = (int)Math.Min(limit, answersMax + 1L);
        var service = question.Zone.GetRecords(found.Instances ?? []);
        var instances = service.Instances;
        if (!isOrdered && type == RecordType.A && service.DistinctAddresses is { Length: > 0 } distinct)
        {
            _order.Draw(distinct, plan.Addresses.Replace(Math.Min(distinct.Length, wanted), ttl));
            return;
        }

        _order.Begin(instances.Length);
        _addresses.Clear();
        CatalogAddress? host = null;
        for (var i = 0; i < instances.Length && plan.Answers.Length < wanted; i++)
        {
            var records = instances[isOrdered ? i : _order.Next()];
            var address = records.AddressFor(type);
            if (address.HostName is { } own && DnsName.AreSame(name, own))
            {
                // It would be an alias of itself.
                address = records.Node.Addresses.For(type);
            }

            if (address.Data is { } data)
            {
                if (IsAddressFor(type, address.Type) && _addresses.Add(ToKey(data)))
                {
                    plan.Add(new Record(address.Type, ttl, null, data));
                }
            }
            else if (address.HostName is not null && (host is null || found.Hosts?.ContainsKey(host.Text) == false))
            {
                // Only some of many hosts are resolved, and a CNAME is useless without the address of its target.
                host = address;
            }
        }

        // A CNAME must be the only record of its name (RFC 1034 section 3.6.2).
        if (plan.Answers.Length == 0 && host is not null)
        {
            plan.AddAlias(host, ttl, found, keepsTtls: false);
        }
    }

    /// <summary>
    /// Whether an address record matches the query type. Consul also returns addresses for TXT queries.
    /// </summary>
    public static bool IsAddressFor(RecordType asked, RecordType type) =>
        asked == type || asked is RecordType.Any or RecordType.Txt;

    /// <summary>
    /// Returns a key for removing duplicates. An IPv4 key can collide only with an address in <c>::/96</c>.
    /// </summary>
    private static UInt128 ToKey(byte[] address) =>
        address.Length == 4
            ? BinaryPrimitives.ReadUInt32BigEndian(address)
            : BinaryPrimitives.ReadUInt128BigEndian(address);
}
