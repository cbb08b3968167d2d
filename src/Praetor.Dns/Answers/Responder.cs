using System.Net;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;
using Praetor.Links;

namespace Praetor.Dns.Answers;

/// <summary>
/// Answers packets, without sockets. It keeps what it needs for one answer and uses it again for the next, so each
/// answering thread and connection has its own.
/// </summary>
/// <remarks>
/// 1. <see cref="Begin"/> reads the packet and asks the server. In process the server answers at once, and so does
///    this. An
/// answer that names a host in our own zones is written a second time, with the records of that host.
/// 2. Otherwise <see cref="Finish"/> makes the answer when the server's is there, from the same packet.
/// 3. Names outside of our zones, and addresses that nothing here has, are for the recursors, whose answer is passed
///    on.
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
    private readonly DnsSettings _settings = zones.Settings;
    private readonly QuestionReader _questions = new(zones);
    private readonly Finder _finder = new(link, zones, metrics);
    private readonly AnswerPlan _plan = new();
    private readonly AnswerAssembly _assembly = new(zones.Settings);
    private readonly RecursorAnswer _recursorAnswer = new(zones.Settings);
    private readonly CatalogAnswers _catalogAnswers = new(zones.Settings, random);
    private readonly ZoneAnswers _zoneAnswers = new(zones.Settings, time, random);

    /// <summary>What the last answer was about; null if it was none of ours.</summary>
    public Lookup? LastLookup { get; private set; }

    /// <summary>What the last answer was asked for.</summary>
    public RecordType LastType { get; private set; }

    /// <summary>The zones it answers for, and how.</summary>
    public Zones Zones => zones;

    /// <summary>
    /// <see cref="Begin"/> and <see cref="Finish"/> in one, for a caller that can wait. Returns the answer's length; 0
    /// where none is given.
    /// </summary>
    public async ValueTask<int> AnswerAsync(
        ReadOnlyMemory<byte> packet,
        Transport transport,
        SocketAddress client,
        Memory<byte> answer,
        CancellationToken cancellationToken
    )
    {
        var beginning = Begin(packet.Span, transport, client, answer.Span, cancellationToken);
        if (beginning.IsAnswered)
        {
            return beginning.Length;
        }

        var found = await beginning.Finding;
        return Finish(packet.Span, transport, found, answer.Span);
    }

    /// <summary>Answers a packet, or begins to.</summary>
    /// <param name="packet">Anything that came.</param>
    /// <param name="transport">How it came.</param>
    /// <param name="client">Who sent it; not kept.</param>
    /// <param name="answer">Where the answer goes; 64 KiB are enough for any.</param>
    /// <param name="cancellationToken">Gives up waiting for a server.</param>
    public Beginning Begin(
        ReadOnlySpan<byte> packet,
        Transport transport,
        SocketAddress client,
        Span<byte> answer,
        CancellationToken cancellationToken
    )
    {
        LastLookup = null;
        switch (QueryMessage.Read(packet, out var query))
        {
            case QueryOutcome.Ignore:
                return Beginning.Answered(0);
            case QueryOutcome.NotImplemented:
                return Beginning.Answered(AnswerAssembly.WriteRefusal(query, ResponseCode.NotImplemented, answer));
            case QueryOutcome.Malformed:
                return Beginning.Answered(AnswerAssembly.WriteRefusal(query, ResponseCode.FormatError, answer));
            default:
                break;
        }

        if (_questions.Read(query) is not { } question)
        {
            return _settings.Recursors.Count == 0
                ? Beginning.Answered(Refuse(query, transport, answer))
                : Beginning.Pending(RecurseAsync(packet.ToArray(), transport, cancellationToken));
        }

        // Only prepared queries depend on the client; others cost no text.
        var source = question.Lookup is Lookup.Query ? ClientAddress.Of(query.ClientSubnet, client) : "";
        var finding = _finder.FindAsync(question.Lookup, source, cancellationToken);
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
        var length = Write(query, transport, question, found, answer);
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
        return Beginning.Answered(Write(query, transport, question, found, answer));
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
            random.Next()
        ).FindAsync(finding, question, DnsName.ToLower(query.Name), query.Type, cancellationToken);

    private async ValueTask<Found> FindOwnerAsync(
        ValueTask<Found> finding,
        byte[] packet,
        Transport transport,
        CancellationToken cancellationToken
    )
    {
        var found = await finding;
        return found.Code == ResponseCode.NameError ? await RecurseAsync(packet, transport, cancellationToken) : found;
    }

    private async ValueTask<Found> RecurseAsync(
        byte[] packet,
        Transport transport,
        CancellationToken cancellationToken
    ) =>
        await recursors.AskAsync(packet, transport, _settings, cancellationToken) is { } reply
            ? new Found(ResponseCode.NoError, Reply: reply)
            : new Found(ResponseCode.NameError);

    /// <summary>Makes the answer to a packet that <see cref="Begin"/> was given.</summary>
    public int Finish(ReadOnlySpan<byte> packet, Transport transport, in Found found, Span<byte> answer)
    {
        if (QueryMessage.Read(packet, out var query) != QueryOutcome.Question)
        {
            return 0;
        }

        if (found.Reply is { } reply)
        {
            return _recursorAnswer.Write(reply, AnswerLimits.For(query, transport, _settings).SizeMax, answer);
        }

        if (_questions.Read(query) is { } question)
        {
            return Write(query, transport, question, found, answer);
        }

        _plan.Begin();
        FailToRecurse();
        return _assembly.Write(query, _plan, AnswerLimits.For(query, transport, _settings), answer);
    }

    private int Refuse(in QueryMessage query, Transport transport, Span<byte> answer)
    {
        _plan.Begin();
        _plan.Code = ResponseCode.Refused;
        _plan.IsAuthoritative = false;
        _plan.HasEdns = false;
        return _assembly.Write(query, _plan, AnswerLimits.For(query, transport, _settings), answer);
    }

    private int Write(in QueryMessage query, Transport transport, Question question, in Found found, Span<byte> answer)
    {
        var limits = AnswerLimits.For(query, transport, _settings);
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
            // Who is in charge is known also where the servers are not.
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
            // A transfer is refused without a word more; a failure says nothing about the name.
            _plan.HasEdns = found.Code != ResponseCode.NotImplemented;
        }

        return _assembly.Write(query, _plan, limits, answer);
    }

    /// <summary>
    /// What has an address. Where nothing has, the name does not exist, unless recursors were asked and had no answer.
    /// </summary>
    /// <remarks>
    /// A part of an address fails: for NXDOMAIN a resolver would not ask for the whole addresses below it (RFC 8020).
    /// </remarks>
    private void AddOwner(Question question, in Found found)
    {
        if (OwnerNameOf(question.Zone, found) is { } name)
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

    private byte[]? OwnerNameOf(Zone zone, in Found found)
    {
        if (found.Node is { } node)
        {
            return zone.RecordsOf(node).Name;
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

/// <summary>How far an answer came at once.</summary>
internal readonly struct Beginning
{
    private Beginning(int length, ValueTask<Found> finding, bool isAnswered)
    {
        Length = length;
        Finding = finding;
        IsAnswered = isAnswered;
    }

    /// <summary>Whether it is made.</summary>
    public bool IsAnswered { get; }

    /// <summary>Its length; 0 where none is given.</summary>
    public int Length { get; }

    /// <summary>
    /// What is waited for, if it is not made. It is awaited once, by the caller that started the look-up.
    /// </summary>
    public ValueTask<Found> Finding { get; }

    public static Beginning Answered(int length) => new(length, default, isAnswered: true);

    public static Beginning Pending(ValueTask<Found> finding) => new(0, finding, isAnswered: false);
}
