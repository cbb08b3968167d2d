using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;

namespace Praetor.Dns.Answers;

/// <summary>
/// Finds the records of host names that stand in the catalog where an address should: those in our own zones here,
/// others by way of the recursors. A resolver that gets only the alias does not come back for them: it takes the answer
/// as complete. Serves one answer.
/// </summary>
/// <param name="zones">Our zones.</param>
/// <param name="finder">Asks servers for what is in them.</param>
/// <param name="recursors">Ask for everything else.</param>
/// <param name="hasEdns">Whether the client takes more than 512 bytes.</param>
/// <param name="seed">For the order of addresses.</param>
internal sealed class AliasFinder(Zones zones, Finder finder, Recursors recursors, bool hasEdns, int seed)
{
    // An alias of an alias of an alias, as in Consul.
    private const int DepthMax = 3;

    // Each is a lookup. An instance with a host of its own beyond these is answered with the name alone.
    private const int HostsMax = 16;

    // Aliases that lead to further aliases, for the whole answer. Without this, sixteen instances that name each other
    // cost 4,000 lookups.
    private const int NestedHostsMax = 16;

    // More addresses of one host are in no answer over UDP, and few clients try so many. Without EDNS Consul gives
    // five.
    private readonly int _addressesMax = hasEdns ? 64 : 5;

    // The lookups of one answer run beside each other.
    private int _nestedHosts;

    /// <summary>Waits for what was found, and finds the hosts in it.</summary>
    /// <param name="finding">What servers know about the name asked for.</param>
    /// <param name="question">What that name refers to.</param>
    /// <param name="name">The name itself, in lower case.</param>
    /// <param name="type">The type asked for.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async ValueTask<Found> FindAsync(
        ValueTask<Found> finding,
        Question question,
        byte[] name,
        RecordType type,
        CancellationToken cancellationToken
    ) => await AddHostsAsync(await finding, question.Zone, type, [name], cancellationToken);

    /// <param name="path">
    /// The names that led here, in lower case: a host among them would lead round in a circle.
    /// </param>
    private async ValueTask<Found> AddHostsAsync(
        Found found,
        Zone zone,
        RecordType type,
        IReadOnlyList<byte[]> path,
        CancellationToken cancellationToken
    )
    {
        // All at once: each may take as long as the recursors do.
        var finding = new Dictionary<string, Task<IReadOnlyList<Record>>>(StringComparer.OrdinalIgnoreCase);
        foreach (var address in AddressesOf(found, zone, type))
        {
            if (address.HostName is { } host && finding.Count < HostsMax && !finding.ContainsKey(address.Text))
            {
                finding[address.Text] = RecordsOfAsync(host, type, path, cancellationToken);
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
    }

    private static IEnumerable<CatalogAddress> AddressesOf(Found found, Zone zone, RecordType type)
    {
        if (found.Node is { } node)
        {
            yield return zone.RecordsOf(node).Addresses.For(type);
        }

        foreach (var records in zone.RecordsOf(found.Instances ?? []).Instances)
        {
            yield return type == RecordType.Srv ? records.SrvAddress : records.AddressFor(type);
        }
    }

    private async Task<IReadOnlyList<Record>> RecordsOfAsync(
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

        if (zones.Read(name, type) is not { } question)
        {
            return await RecordsElsewhereAsync(host, wantsAll, cancellationToken);
        }

        if (question.Lookup is Lookup.Reverse or Lookup.NameServers)
        {
            return [];
        }

        var found = await finder.FindAsync(question.Lookup, client: "", cancellationToken);
        if (found.Code != ResponseCode.NoError)
        {
            return [];
        }

        found = await AddHostsAsync(found, question.Zone, type, [.. path, name], cancellationToken);
        return Plan(question, host, type, found);
    }

    /// <summary>
    /// Asks for IPv4 addresses, whatever the client asks for, as Consul does. For ANY all records of the answer are
    /// kept.
    /// </summary>
    private async ValueTask<IReadOnlyList<Record>> RecordsElsewhereAsync(
        byte[] host,
        bool wantsAll,
        CancellationToken cancellationToken
    )
    {
        var question = OutgoingQuery.Of(host, RecordType.A);
        var reply = await recursors.AskAsync(question, Transport.Udp, zones.Settings, cancellationToken);
        return reply is null
            ? []
            : [.. ReplyMessage.AnswerSection(reply).Where(it => wantsAll || it.LeadsToHost).Take(_addressesMax)];
    }

    private List<Record> Plan(Question question, byte[] host, RecordType type, in Found found)
    {
        var plan = new AnswerPlan();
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
