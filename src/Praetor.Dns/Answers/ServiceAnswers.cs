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
    /// Adds the instances' IP addresses, including the addresses to which their host names resolve.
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
        if (service.HasHostNames)
        {
            var addresses = new List<CatalogAddress>(instances.Length);
            for (var i = 0; i < instances.Length; i++)
            {
                addresses.Add(ChooseAddress(instances[isOrdered ? i : _order.Next()], name, type));
            }

            AddWithHosts(plan, addresses, type, found, ttl, wanted);
            return;
        }

        for (var i = 0; i < instances.Length && plan.Answers.Length < wanted; i++)
        {
            var address = instances[isOrdered ? i : _order.Next()].AddressFor(type);
            if (address.Data is { } data && IsAddressFor(type, address.Type) && _addresses.Add(ToKey(data)))
            {
                plan.Add(new Record(address.Type, ttl, null, data));
            }
        }
    }

    /// <summary>An instance that would be an alias of the queried name itself has the address of its node.</summary>
    private static CatalogAddress ChooseAddress(InstanceRecords records, ReadOnlySpan<byte> name, RecordType type)
    {
        var address = records.AddressFor(type);
        return address.HostName is { } own && DnsName.AreSame(name, own) ? records.Node.Addresses.For(type) : address;
    }

    /// <summary>
    /// A CNAME must be the only record of its name (RFC 1034 section 3.6.2), so it can stand for only one instance.
    /// With several instances, the addresses of their hosts therefore become records of the queried name.
    /// </summary>
    private void AddWithHosts(
        ResponsePlan plan,
        List<CatalogAddress> addresses,
        RecordType type,
        in Found found,
        uint ttl,
        int wanted
    )
    {
        var records = new List<(int Rank, RecordType Type, byte[] Data)>();
        CatalogAddress? alias = null;
        foreach (var address in addresses)
        {
            if (address.Data is { } data && IsAddressFor(type, address.Type))
            {
                records.Add((0, address.Type, data));
            }
            else if (address.HostName is not null)
            {
                var rank = 0;
                foreach (var record in plan.FindHostRecords(address, found))
                {
                    if (
                        record is { Type: RecordType.A or RecordType.Aaaa, Data: { } resolved }
                        && IsAddressFor(type, record.Type)
                    )
                    {
                        records.Add((rank++, record.Type, resolved));
                    }
                }

                // Only some of many hosts are looked up, and a CNAME is useless without the address of its target.
                alias = alias is null || found.Hosts?.ContainsKey(alias.Text) == false ? address : alias;
            }
        }

        // Without recursors, only a CNAME can lead a client to a host outside our zones.
        var needsClient =
            alias is not null
            && settings.Recursors.Count == 0
            && plan.FindHostRecords(alias, found).Count == 0
            && !addresses.Exists(it => it.Data is not null && IsAddressFor(type, it.Type));
        var isOnlyHost = addresses.TrueForAll(it =>
            string.Equals(it.Text, alias?.Text, StringComparison.OrdinalIgnoreCase)
        );
        if (alias is not null && (isOnlyHost || needsClient || records.Count == 0))
        {
            plan.AddAlias(alias, ttl, found, keepsTtls: false);
            return;
        }

        // Every instance gets one record before any gets a second one, because a UDP response has room for only three.
        foreach (var (_, recordType, data) in records.OrderBy(static it => it.Rank))
        {
            if (plan.Answers.Length < wanted && _addresses.Add(ToKey(data)))
            {
                plan.Add(new Record(recordType, ttl, null, data));
            }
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
