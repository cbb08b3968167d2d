using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;

namespace Praetor.Dns.Answers;

/// <summary>
/// Resolves the host names that the catalog holds in place of IP addresses. Names outside our zones go to the
/// recursors. A bare CNAME is not enough, because resolvers treat the response as complete. Each response needs its own
/// instance.
/// </summary>
/// <param name="zones">Our zones.</param>
/// <param name="finder">Looks up names in our zones.</param>
/// <param name="recursors">Resolve all other names.</param>
/// <param name="hasEdns">Whether the query uses EDNS.</param>
/// <param name="seed">Seeds the random order of addresses.</param>
/// <param name="time">The clock for the timeout of hosts that a response can do without.</param>
internal sealed class AliasFinder(
    Zones zones,
    Finder finder,
    Recursors recursors,
    bool hasEdns,
    int seed,
    TimeProvider time
)
{
    // The longest CNAME chain that is followed, as in Consul.
    private const int DepthMax = 3;

    // Each host costs a lookup. Further hosts appear in SRV records without their addresses.
    private const int HostsMax = 16;

    // Limits the lookups of nested aliases for the whole response. Without a limit, sixteen instances that name each
    // other would cost 4,000 lookups.
    private const int NestedHostsMax = 16;

    // A response that has IP addresses omits the hosts that take longer, so that a dead recursor cannot make the client
    // time out. Resolvers wait at least a second.
    private static readonly TimeSpan OptionalHostsWaitMax = TimeSpan.FromMilliseconds(500);

    // Limits the records for each host. Few clients try more than 64. Without EDNS, Consul returns five.
    private readonly int _addressesMax = hasEdns ? 64 : 5;

    // Updated atomically, because the lookups of one response run concurrently.
    private int _nestedHosts;

    /// <summary>Awaits a lookup, and resolves the host names in its result.</summary>
    /// <param name="finding">The lookup of the queried name.</param>
    /// <param name="question">What that name refers to.</param>
    /// <param name="name">The name itself, in lower case.</param>
    /// <param name="type">The type asked for.</param>
    /// <param name="cancellationToken">Cancels the lookups.</param>
    public async ValueTask<Found> FindAsync(
        ValueTask<Found> finding,
        Question question,
        byte[] name,
        RecordType type,
        CancellationToken cancellationToken
    ) => await AddHostsAsync(await finding, question, type, [name], cancellationToken);

    /// <param name="path">The names followed so far, in lower case. They are used to detect CNAME loops.</param>
    private async ValueTask<Found> AddHostsAsync(
        Found found,
        Question question,
        RecordType type,
        IReadOnlyList<byte[]> path,
        CancellationToken cancellationToken
    )
    {
        var all = ListAddresses(found, question.Zone, type).ToList();
        if (!all.Exists(static it => it.HostName is not null))
        {
            return found;
        }

        var hasAddress = all.Exists(it => it.Data is not null && ServiceAnswers.IsAddressFor(type, it.Type));
        using var timeout = new CancellationTokenSource(
            hasAddress ? OptionalHostsWaitMax : Timeout.InfiniteTimeSpan,
            time
        );
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);

        // The response prefers the hosts that are resolved here, so choose them at random. A prepared query has ordered
        // its instances already.
        var addresses = all.Where(static it => it.HostName is not null).ToArray();
        if (question.Lookup is not Lookup.Query)
        {
            new Random(seed).Shuffle(addresses);
        }

        // Resolve the hosts concurrently, because each lookup may wait for a slow recursor.
        var finding = new Dictionary<string, Task<IReadOnlyList<Record>>>(StringComparer.OrdinalIgnoreCase);
        foreach (var address in addresses)
        {
            if (address.HostName is { } host && finding.Count < HostsMax && !finding.ContainsKey(address.Text))
            {
                finding[address.Text] = ResolveInTimeAsync(host);
            }
        }

        await Task.WhenAll(finding.Values);
        var hosts = new Dictionary<string, IReadOnlyList<Record>>(StringComparer.OrdinalIgnoreCase);
        foreach (var (host, records) in finding)
        {
            hosts[host] = await records;
        }

        return found with
        {
            Hosts = hosts,
        };

        async Task<IReadOnlyList<Record>> ResolveInTimeAsync(byte[] host)
        {
            try
            {
                return await ResolveRecordsAsync(host, type, path, ended.Token);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // The other instances are enough for a response.
                return [];
            }
        }
    }

    private static IEnumerable<CatalogAddress> ListAddresses(Found found, Zone zone, RecordType type)
    {
        if (found.Node is { } node)
        {
            yield return zone.GetRecords(node).Addresses.For(type);
        }

        foreach (var records in zone.GetRecords(found.Instances ?? []).Instances)
        {
            yield return type == RecordType.Srv ? records.SrvAddress : records.AddressFor(type);
        }
    }

    private async Task<IReadOnlyList<Record>> ResolveRecordsAsync(
        byte[] host,
        RecordType type,
        IReadOnlyList<byte[]> path,
        CancellationToken cancellationToken
    )
    {
        var wantsAll = type == RecordType.Any;
        // The target of an SRV record may have addresses of both kinds.
        type = type == RecordType.Srv ? RecordType.Any : type;
        var name = DnsName.ToLower(host);
        if (
            path.Count > DepthMax
            || path.Any(before => before.AsSpan().SequenceEqual(name))
            || (path.Count > 1 && Interlocked.Increment(ref _nestedHosts) > NestedHostsMax)
        )
        {
            return [];
        }

        if (zones.Read(name, type) is not { Lookup: not Lookup.Reverse } question)
        {
            return await RecordsElsewhereAsync(host, type, wantsAll, cancellationToken);
        }

        if (question.Lookup is Lookup.NameServers)
        {
            return [];
        }

        var found = await finder.FindAsync(question.Lookup, client: "", cancellationToken);
        if (found.Code != ResponseCode.NoError)
        {
            return [];
        }

        found = await AddHostsAsync(found, question, type, [.. path, name], cancellationToken);
        return Plan(question, host, type, found);
    }

    /// <summary>
    /// Queries the recursors for the addresses that the type selects. Keeps only address and CNAME records, unless the
    /// client requested ANY.
    /// </summary>
    private async ValueTask<IReadOnlyList<Record>> RecordsElsewhereAsync(
        byte[] host,
        RecordType type,
        bool wantsAll,
        CancellationToken cancellationToken
    )
    {
        if (type != RecordType.Any)
        {
            return await AskAsync(type == RecordType.Aaaa ? RecordType.Aaaa : RecordType.A);
        }

        // Recursors need not answer ANY completely (RFC 8482). Both responses repeat the chain of CNAME records.
        var both = await Task.WhenAll(AskAsync(RecordType.A), AskAsync(RecordType.Aaaa));
        return [.. both[0], .. both[1].Where(it => !both[0].Exists(known => HaveSameOwnerAndType(known, it)))];

        async Task<List<Record>> AskAsync(RecordType asked)
        {
            var question = OutgoingQuery.Build(host, asked);
            var reply = await recursors.AskAsync(question, Transport.Udp, zones.Settings, cancellationToken);
            var records = reply is null ? [] : ReplyMessage.AnswerSection(reply);
            return
            [
                .. records
                    .Where(it => it.Type == asked || it.Type == RecordType.Cname || (wantsAll && !it.LeadsToHost))
                    .Take(_addressesMax),
            ];
        }
    }

    private static bool HaveSameOwnerAndType(in Record first, in Record second) =>
        first.Type == second.Type && DnsName.AreSame(first.Owner, second.Owner);

    private List<Record> Plan(Question question, byte[] host, RecordType type, in Found found)
    {
        var plan = new ResponsePlan();
        plan.Begin();
        new CatalogAnswers(zones.Settings, new Random(seed)).Add(plan, question, host, type, found, _addressesMax);
        var records = new List<Record>();
        foreach (var record in (Record[])[.. plan.Answers, .. plan.Addresses.Records])
        {
            if (record.LeadsToHost)
            {
                records.Add(record with { Owner = record.Owner ?? host });
            }
        }

        return records;
    }
}
