using System.Net;
using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;
using Praetor.Dns.Tests.Fakes;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Dns.Tests.Recursion;

/// <summary>Queries that other DNS servers resolve, over real sockets.</summary>
public sealed class RecursorTests
{
    private static readonly SocketAddress Sender = new IPEndPoint(IPAddress.Loopback, 4000).Serialize();
    private static readonly TimeSpan RecursorTimeout = TimeSpan.FromSeconds(2);

    private readonly FakeCatalog _catalog = new();
    private readonly TimerClock _clock = new();
    private readonly Recursors _recursors;
    private int _seed = 1;
    private IServerLink? _link;

    public RecursorTests() => _recursors = new Recursors(Client.Seams with { Time = _clock });

    [Theory]
    [InlineData("www.example.org", nameof(Transport.Udp))]
    [InlineData("www.example.org", nameof(Transport.Tcp))]
    [InlineData("9.9.9.9.in-addr.arpa", nameof(Transport.Udp))]
    public async Task Query_outside_our_zones_gets_the_response_of_the_recursor(string name, string transport)
    {
        await using var recursor = new StubRecursor(static query => [Reply.ToHosts(query)]);
        var query = Client.Query(name, RecordType.A, id: 77);

        var response = await AskAsync(query, Enum.Parse<Transport>(transport), recursor.Address);

        Assert.Equal(Reply.ToHosts(query), response);
        Assert.Equal(query[2..], Assert.Single(recursor.Questions)[2..]);
    }

    [Fact]
    public async Task Next_recursor_is_tried_after_a_refusal_a_failure_or_a_timeout()
    {
        await using var rejecting = new StubRecursor(static query => [Reply.Empty(query, ResponseCode.Refused)]);
        await using var silent = new StubRecursor(_ =>
        {
            _clock.Advance(RecursorTimeout);
            return [];
        });
        await using var knowing = new StubRecursor(static query => [Reply.Empty(query, ResponseCode.NameError)]);
        var closed = new IPEndPoint(IPAddress.Loopback, 1);
        var query = Client.Query("www.example.org", RecordType.A);

        var response = await AskAsync(query, Transport.Udp, rejecting.Address, silent.Address, closed, knowing.Address);

        Assert.Equal(Reply.Empty(query, ResponseCode.NameError), response);
        Assert.Equal((1, 1), (rejecting.Questions.Count, silent.Questions.Count));
    }

    [Fact]
    public async Task Query_gets_SERVFAIL_when_every_recursor_returns_REFUSED()
    {
        await using var rejecting = new StubRecursor(static query => [Reply.Empty(query, ResponseCode.Refused)]);

        foreach (var name in new[] { "www.example.org", "9.9.9.9.in-addr.arpa" })
        {
            var response = Decoded.Read(
                await AskAsync(Client.Query(name, RecordType.A), Transport.Udp, rejecting.Address)
            );
            Assert.Equal((2, "qr rd ra"), (response.Code, response.Flags));
        }
    }

    [Fact]
    public async Task A_response_that_belongs_to_another_query_is_ignored()
    {
        await using var recursor = new StubRecursor(static query =>
        {
            var forged = Reply.ToHosts(query);
            forged[0] ^= 1;
            return [forged, [], Reply.ToHosts(query)];
        });
        var query = Client.Query("www.example.org", RecordType.A);

        Assert.Equal(Reply.ToHosts(query), await AskAsync(query, Transport.Udp, recursor.Address));
    }

    [Fact]
    public async Task CNAME_to_an_external_host_comes_with_the_addresses_from_the_recursor()
    {
        await using var recursor = new StubRecursor(static query => [Reply.ToHosts(query)]);
        _catalog.AddNode("ext", "www.example.org");
        _catalog.Add(
            _catalog.AddNode("n", "10.1.0.1"),
            new NodeService { Service = "web", Address = "www.example.org" }
        );

        var node = Decoded.Read(await AskAsync("ext.node.consul", RecordType.A, recursor));
        var service = Decoded.Read(await AskAsync("web.service.consul", RecordType.Srv, recursor));

        // A fourth record would be more than udp_answer_limit.
        Assert.Equal("qr aa rd ra", node.Flags);
        Assert.Equal(
            [
                "ext.node.consul. 5 CNAME www.example.org.",
                "www.example.org. 60 CNAME host.example.org.",
                "host.example.org. 60 A 192.0.2.7",
            ],
            node.Answers
        );
        Assert.Equal(["web.service.consul. 0 SRV 1 1 0 www.example.org."], service.Answers);
        Assert.Contains("host.example.org. 0 A 192.0.2.7", service.Extras);
    }

    [Fact]
    public async Task ANY_query_gets_all_records_of_an_external_host()
    {
        await using var recursor = new StubRecursor(static query => [Reply.ToHosts(query)]);
        _catalog.AddNode("ext", "www.example.org");

        var response = await AskAsync(Client.Query("ext.node.consul", RecordType.Any), Transport.Tcp, recursor.Address);

        Assert.Equal(Reply.Types, ReplyMessage.AnswerSection(response).Skip(1).Select(static it => it.Type));
    }

    [Fact]
    public void Response_of_a_recursor_is_compressed_as_the_configuration_says()
    {
        static byte[] PassOn(byte[] reply, bool disableCompression, int sizeMax = 512)
        {
            var buffer = new byte[4096];
            var settings = Client.Settings with { DisableCompression = disableCompression };
            return buffer[..new RecursorResponse(settings).Write(reply, sizeMax, buffer)];
        }

        var compressed = Reply.ToHosts(Client.Query("www.example.org", RecordType.A));
        var plain = PassOn(compressed, disableCompression: true);

        Assert.Equal(Decoded.Read(compressed).Answers, Decoded.Read(plain).Answers);
        // Two pointers to www.example.org, two to host.example.org, and one to example.org.
        Assert.Equal(compressed.Length + (2 * 15) + (2 * 16) + 11, plain.Length);
        Assert.Equal(compressed, PassOn(plain, disableCompression: false));
        var cut = Decoded.Read(PassOn(compressed, disableCompression: true, sizeMax: plain.Length - 1));
        Assert.Equal(("qr tc rd ra", 0), (cut.Flags, cut.Answers.Count));
    }

    /// <summary>Bug: the response named one of all hosts, but only the first sixteen were resolved.</summary>
    [Theory]
    [InlineData(40, "example.org")]
    [InlineData(1, "home.arpa")]
    public async Task Service_with_external_hosts_always_gets_an_address(int hostCount, string domain)
    {
        await using var recursor = new StubRecursor(static query => [Reply.ToHosts(query)]);
        for (var n = 0; n < hostCount; n++)
        {
            _catalog.Add($"n{n}", $"h{n}.{domain}", "ext", 80);
        }

        for (_seed = 0; _seed < 10; _seed++)
        {
            var response = Decoded.Read(await AskAsync("ext.service.consul", RecordType.A, recursor));

            Assert.Contains(response.Answers, static it => it.Contains(" A ", StringComparison.Ordinal));
        }
    }

    /// <summary>Bug: the recursor was always asked for A records.</summary>
    [Theory]
    [InlineData("ext.node.consul", nameof(RecordType.A), "192.0.2.1")]
    [InlineData("ext.node.consul", nameof(RecordType.Aaaa), "2001:db8::1")]
    [InlineData("web.service.consul", nameof(RecordType.Aaaa), "2001:db8::1")]
    [InlineData("web.service.consul", nameof(RecordType.Any), "192.0.2.1 2001:db8::1")]
    [InlineData("web.service.consul", nameof(RecordType.Srv), "192.0.2.1 2001:db8::1")]
    public async Task Host_name_gets_the_addresses_of_the_requested_family(string name, string type, string expected)
    {
        await using var recursor = new StubRecursor(static query => [ResolveNumberedHost(query)]);
        _catalog.Add("ext", "h1.example.org", "web", 80);

        var response = Decoded.Read(await AskAsync(name, Enum.Parse<RecordType>(type), recursor));

        Assert.EndsWith(" h1.example.org.", response.Answers[0], StringComparison.Ordinal);
        Assert.Equal(expected, ListData([.. response.Answers.Skip(1), .. response.Extras]));
    }

    /// <summary>Bug: the response had only one of the hosts, and none of them beside an IP address.</summary>
    [Theory]
    [InlineData("h1.example.org h2.example.org", nameof(RecordType.A), "192.0.2.1 192.0.2.2")]
    [InlineData("h1.example.org h2.example.org", nameof(RecordType.Aaaa), "2001:db8::1 2001:db8::2")]
    [InlineData("10.0.0.1 h2.example.org", nameof(RecordType.A), "10.0.0.1 192.0.2.2")]
    [InlineData("10.0.0.1 h2.example.org", nameof(RecordType.Aaaa), "2001:db8::2")]
    [InlineData("192.0.2.1 h1.example.org", nameof(RecordType.A), "192.0.2.1")]
    [InlineData("h1.example.org missing.example.org", nameof(RecordType.A), "192.0.2.1")]
    [InlineData("h1.example.org other.node.consul", nameof(RecordType.A), "10.0.0.7 192.0.2.1")]
    public async Task Service_gets_the_addresses_of_all_its_hosts(string hosts, string type, string expected)
    {
        await using var recursor = new StubRecursor(static query => [ResolveNumberedHost(query)]);
        _catalog.AddNode("other", "10.0.0.7");
        foreach (var (index, host) in hosts.Split(' ').Index())
        {
            _catalog.Add($"n{index}", host, "web", 80);
        }

        foreach (var link in (IServerLink[])[_catalog, new DelayedLink(_catalog)])
        {
            _link = link;
            var response = Decoded.Read(await AskAsync("web.service.consul", Enum.Parse<RecordType>(type), recursor));

            Assert.Equal(expected, ListData(response.Answers));
            Assert.All(
                response.Answers,
                static it => Assert.StartsWith("web.service.consul. 0 A", it, StringComparison.Ordinal)
            );
        }
    }

    [Fact]
    public async Task Service_with_an_IP_address_does_not_wait_for_a_silent_recursor()
    {
        await using var silent = new StubRecursor(static _ => []);
        _catalog.Add("a", "10.0.0.1", "mixed", 80);
        _catalog.Add("b", "b.example.org", "mixed", 80);

        var asking = AskAsync("mixed.service.consul", RecordType.A, silent);
        _clock.Advance(RecursorTimeout / 2);

        Assert.Equal("10.0.0.1", ListData(Decoded.Read(await asking).Answers));
    }

    [Fact]
    public async Task Queries_above_the_concurrency_limit_fail_at_once()
    {
        await using var silent = new StubRecursor(static _ => []);
        var settings = Client.Settings with
        {
            Recursors = [silent.Address],
            RecursorTimeout = Timeout.InfiniteTimeSpan,
        };
        using var stop = new CancellationTokenSource();
        var query = Client.Query("www.example.org", RecordType.A);
        var waiting = Enumerable
            .Range(0, Recursors.RunningMax)
            .Select(_ => _recursors.AskAsync(query, Transport.Udp, settings, stop.Token).AsTask())
            .ToList();

        Assert.Null(await _recursors.AskAsync(query, Transport.Udp, settings, stop.Token));
        Assert.All(waiting, static task => Assert.False(task.IsCompleted));

        stop.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(waiting));
    }

    /// <summary>Gives the host <c>hN</c> the addresses 192.0.2.N and 2001:db8::N. Other hosts do not exist.</summary>
    private static byte[] ResolveNumberedHost(byte[] query)
    {
        if (query[13] != 'h')
        {
            return Reply.Empty(query, ResponseCode.NameError);
        }

        var (number, type) = ((char)query[14], query[^3]);
        var address = IPAddress
            .Parse(type == (byte)RecordType.A ? $"192.0.2.{number}" : $"2001:db8::{number}")
            .GetAddressBytes();
        byte[] reply =
        [
            .. Reply.Empty(query, ResponseCode.NoError),
            0xC0,
            12,
            0,
            type,
            0,
            1,
            0,
            0,
            0,
            60,
            0,
            (byte)address.Length,
            .. address,
        ];
        reply[7] = 1;
        return reply;
    }

    private static string ListData(IReadOnlyList<string> records) =>
        string.Join(' ', records.Select(static it => it.Split(' ')[^1]).Order(StringComparer.Ordinal));

    private Task<byte[]> AskAsync(string name, RecordType type, StubRecursor recursor) =>
        AskAsync(Client.Query(name, type), Transport.Udp, recursor.Address);

    private async Task<byte[]> AskAsync(byte[] query, Transport transport, params EndPoint[] recursors)
    {
        var settings = Client.Settings with { NodeTtl = 5, Recursors = recursors, RecursorTimeout = RecursorTimeout };
        using var metrics = new DnsMetrics(meters: null, "alpha");
        var responder = new Responder(
            new Zones(settings),
            _link ?? _catalog,
            _recursors,
            metrics,
            _clock,
            new Random(_seed)
        );
        var response = new byte[65535];
        var beginning = responder.Begin(query, transport, Sender, response, CancellationToken.None);
        if (beginning.HasResponse)
        {
            return response[..beginning.Length];
        }

        var found = await beginning.Finding;
        return response[..responder.Finish(query, transport, found, response)];
    }

    private sealed class DelayedLink(IServerLink next) : IServerLink
    {
        public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            await Task.Yield();
            return await next.CallAsync(method, request, cancellationToken);
        }
    }
}
