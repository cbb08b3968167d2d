using System.Net;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;
using Praetor.Foundation.Text;
using Praetor.ServerCalls;

namespace Praetor.Dns.Answers;

/// <summary>
/// Builds the responses to DNS packets, independently of sockets. It reuses its buffers, so each listener thread and
/// each connection needs its own instance.
/// </summary>
/// <remarks>
/// 1. <see cref="Begin"/> parses the packet and starts the lookup. If the lookup completes synchronously, it also
/// writes the response. A response that names a host is written again once that host is resolved.
/// 2. Otherwise the caller awaits the lookup, and passes its result and the same packet to <see cref="Finish"/>.
/// 3. Names outside our zones and reverse lookups of unknown addresses are forwarded to the recursors.
/// </remarks>
internal sealed class Responder(
    Zones zones,
    IServerLink link,
    Recursors recursors,
    DnsMetrics metrics,
    TimeProvider time,
    Random random
)
{
    // UDP does not show that a client has given up. Resolvers do so after 2 to 10 s, so a longer lookup only adds to
    // the load of the servers.
    private static readonly TimeSpan LookupTimeMax = TimeSpan.FromSeconds(10);

    private readonly DnsSettings _settings = zones.Settings;
    private readonly QuestionReader _questions = new(zones);
    private readonly Finder _finder = new(link, zones, metrics);
    private readonly ResponsePlan _plan = new();
    private readonly ResponseAssembly _assembly = new(zones.Settings);
    private readonly RecursorResponse _recursorResponse = new(zones.Settings);
    private readonly CatalogAnswers _catalogAnswers = new(zones.Settings, random);
    private readonly ZoneAnswers _zoneAnswers = new(zones.Settings, time, random);

    /// <summary>The lookup of the last response, or null if that response did not come from our zones.</summary>
    public Lookup? LastLookup { get; private set; }

    /// <summary>The query type that belongs to <see cref="LastLookup"/>.</summary>
    public RecordType LastType { get; private set; }

    public Zones Zones => zones;

    /// <summary>How long a response may take, including a query at each recursor.</summary>
    public TimeSpan Timeout =>
        GoDuration.From(LookupTimeMax + (_settings.RecursorTimeout * _settings.Recursors.Count)).ToTimeout();

    /// <summary>
    /// Combines <see cref="Begin"/> and <see cref="Finish"/>. Returns the length of the response, or 0 if the packet is
    /// ignored.
    /// </summary>
    public async ValueTask<int> RespondAsync(
        ReadOnlyMemory<byte> packet,
        Transport transport,
        SocketAddress client,
        Memory<byte> response,
        CancellationToken cancellationToken
    )
    {
        var beginning = Begin(packet.Span, transport, client, response.Span, cancellationToken);
        if (beginning.HasResponse)
        {
            return beginning.Length;
        }

        var found = await beginning.Finding;
        return Finish(packet.Span, transport, found, response.Span);
    }

    /// <summary>Writes the response to a packet, or returns the pending lookup.</summary>
    /// <param name="packet">The received bytes, which may be malformed.</param>
    /// <param name="transport">The protocol on which the packet arrived.</param>
    /// <param name="client">The sender's address. The caller may reuse the object afterwards.</param>
    /// <param name="response">Receives the response. 64 KiB are always enough.</param>
    /// <param name="cancellationToken">Cancels the lookup.</param>
    public Beginning Begin(
        ReadOnlySpan<byte> packet,
        Transport transport,
        SocketAddress client,
        Span<byte> response,
        CancellationToken cancellationToken
    )
    {
        LastLookup = null;
        switch (QueryMessage.Read(packet, out var query))
        {
            case QueryOutcome.Ignore:
                return Beginning.Answered(0);
            case QueryOutcome.NotImplemented:
                return Beginning.Answered(
                    ResponseAssembly.WriteRejection(query, ResponseCode.NotImplemented, response)
                );
            case QueryOutcome.Malformed:
                return Beginning.Answered(ResponseAssembly.WriteRejection(query, ResponseCode.FormatError, response));
            default:
                break;
        }

        if (_questions.Read(query) is not { } question)
        {
            return _settings.Recursors.Count == 0
                ? Beginning.Answered(Reject(query, transport, response))
                : Beginning.Pending(RecurseAsync(packet.ToArray(), transport, cancellationToken));
        }

        // Only prepared queries use the client's address, so other lookups skip formatting it.
        var finding = question.Lookup is Lookup.Query prepared
            ? _finder.SampleAsync(
                prepared,
                QuerySample.For(question.Zone, query.Type, ResponseLimits.For(query, transport, _settings)),
                ClientAddress.Format(query.ClientSubnet, client),
                cancellationToken
            )
            : _finder.FindAsync(question.Lookup, client: "", cancellationToken);
        if (question.Lookup is Lookup.Reverse && _settings.Recursors.Count > 0)
        {
            return Beginning.Pending(FindOwnerAsync(finding, packet.ToArray(), transport, cancellationToken));
        }

        if (!finding.IsCompletedSuccessfully)
        {
            return Beginning.Pending(FindHostsAsync(query, question, finding, cancellationToken));
        }

#pragma warning disable VSTHRD002 // They are complete: this waits for nothing, and an await would need the packet on the heap.
        var found = finding.Result;
        var length = Write(query, transport, question, found, response);
        if (!_plan.LacksHosts)
        {
            return Beginning.Answered(length);
        }

        var following = FindHostsAsync(query, question, ValueTask.FromResult(found), cancellationToken);
        if (!following.IsCompletedSuccessfully)
        {
            return Beginning.Pending(following);
        }

        found = following.Result;
#pragma warning restore VSTHRD002
        return Beginning.Answered(Write(query, transport, question, found, response));
    }

    private ValueTask<Found> FindHostsAsync(
        in QueryMessage query,
        Question question,
        ValueTask<Found> finding,
        CancellationToken cancellationToken
    ) =>
        new AliasFinder(
            zones,
            new Finder(new AliasLink(link), zones, metrics),
            recursors,
            query.HasEdns,
            random.Next(),
            time
        ).FindAsync(finding, question, DnsName.ToLower(query.Name), query.Type, cancellationToken);

    private async ValueTask<Found> FindOwnerAsync(
        ValueTask<Found> finding,
        byte[] packet,
        Transport transport,
        CancellationToken cancellationToken
    )
    {
        var found = await finding;
        return found.Code == ResponseCode.NoError ? found : await RecurseAsync(packet, transport, cancellationToken);
    }

    private async ValueTask<Found> RecurseAsync(
        byte[] packet,
        Transport transport,
        CancellationToken cancellationToken
    ) =>
        await recursors.AskAsync(packet, transport, _settings, cancellationToken) is { } reply
            ? new Found(ResponseCode.NoError, Reply: reply)
            : new Found(ResponseCode.NameError);

    /// <summary>
    /// Writes the response to a packet that <see cref="Begin"/> left pending, and returns its length.
    /// </summary>
    public int Finish(ReadOnlySpan<byte> packet, Transport transport, in Found found, Span<byte> response)
    {
        if (QueryMessage.Read(packet, out var query) != QueryOutcome.Question)
        {
            return 0;
        }

        if (found.Reply is { } reply)
        {
            return _recursorResponse.Write(reply, ResponseLimits.For(query, transport, _settings).SizeMax, response);
        }

        if (_questions.Read(query) is { } question)
        {
            return Write(query, transport, question, found, response);
        }

        _plan.Begin();
        FailToRecurse();
        return _assembly.Write(query, _plan, ResponseLimits.For(query, transport, _settings), response);
    }

    private int Reject(in QueryMessage query, Transport transport, Span<byte> response)
    {
        _plan.Begin();
        _plan.Code = ResponseCode.Refused;
        _plan.IsAuthoritative = false;
        _plan.HasEdns = false;
        return _assembly.Write(query, _plan, ResponseLimits.For(query, transport, _settings), response);
    }

    private int Write(
        in QueryMessage query,
        Transport transport,
        Question question,
        in Found found,
        Span<byte> response
    )
    {
        var limits = ResponseLimits.For(query, transport, _settings);
        (LastLookup, LastType) = (question.Lookup, query.Type);
        _plan.Begin();
        _plan.Code = found.Code;
        _plan.IsRecursive = _settings.Recursors.Count > 0;
        _plan.DependsOnClient = question.Lookup is Lookup.Query && found.Code == ResponseCode.NoError;
        if (question.Lookup is Lookup.Reverse)
        {
            AddOwner(question, found);
        }
        else if (question.Lookup is Lookup.NameServers)
        {
            // SOA and NS queries succeed even if the lookup of the servers has failed.
            _plan.Code = ResponseCode.NoError;
            _zoneAnswers.AddServers(_plan, question, query.Type, found.Instances ?? []);
        }
        else if (found.Code == ResponseCode.NoError)
        {
            _catalogAnswers.Add(_plan, question, query.Name, query.Type, found, limits.AnswersMax);
            if (question.Lookup is Lookup.Service or Lookup.Query && _plan.AnswerCount == 0)
            {
                _plan.AddAuthority(_zoneAnswers.Soa(question.Authority));
            }
        }
        else if (found.Code == ResponseCode.NameError)
        {
            _plan.AddAuthority(_zoneAnswers.Soa(question.Authority));
        }
        else
        {
            // Errors get no SOA record. A rejected zone transfer also gets no OPT record.
            _plan.HasEdns = found.Code != ResponseCode.NotImplemented;
        }

        return _assembly.Write(query, _plan, limits, response);
    }

    /// <summary>
    /// Adds the PTR record of a reverse lookup. An unknown address gets NXDOMAIN, or SERVFAIL if the recursors were
    /// queried and failed.
    /// </summary>
    /// <remarks>
    /// A partial address gets SERVFAIL. After NXDOMAIN, a resolver would not query the complete addresses below it (RFC
    /// 8020).
    /// </remarks>
    private void AddOwner(Question question, in Found found)
    {
        if (BuildOwnerName(question.Zone, found) is { } name)
        {
            _plan.Add(new Record(RecordType.Ptr, 0, null, Name: name));
        }
        else if (
            found.Code == ResponseCode.NameError
            && !_plan.IsRecursive
            && question.Lookup is Lookup.Reverse { Value: not null }
        )
        {
            _plan.AddAuthority(_zoneAnswers.Soa(question.Authority));
        }
        else
        {
            FailToRecurse();
        }
    }

    private byte[]? BuildOwnerName(Zone zone, in Found found)
    {
        if (found.Node is { } node)
        {
            return zone.GetRecords(node).Name;
        }

        return found.ServiceName is { } service
            ? DnsName.FromText($"{service}.service.{_settings.Datacenter}.{zone.Text}")
            : null;
    }

    private void FailToRecurse()
    {
        _plan.Code = ResponseCode.ServerFailure;
        _plan.IsAuthoritative = false;
        _plan.IsRecursive = true;
    }
}

/// <summary>The immediate result of handling a packet: a written response or a pending lookup.</summary>
internal readonly struct Beginning
{
    private Beginning(int length, ValueTask<Found> finding, bool hasResponse)
    {
        Length = length;
        Finding = finding;
        HasResponse = hasResponse;
    }

    /// <summary>Whether the packet has been handled without waiting.</summary>
    public bool HasResponse { get; }

    /// <summary>The length of the response in bytes, or 0 if there is nothing to send.</summary>
    public int Length { get; }

    /// <summary>The pending lookup, if <see cref="HasResponse"/> is false. Await it only once.</summary>
    public ValueTask<Found> Finding { get; }

    public static Beginning Answered(int length) => new(length, default, hasResponse: true);

    public static Beginning Pending(ValueTask<Found> finding) => new(0, finding, hasResponse: false);
}
