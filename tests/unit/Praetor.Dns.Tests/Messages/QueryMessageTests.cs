using CsCheck;
using Praetor.Dns.Messages;
using Praetor.Dns.Tests.Captures;
using Praetor.Dns.Tests.Fakes;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Dns.Tests.Messages;

public sealed class QueryMessageTests
{
    [Fact]
    public void A_captured_query_is_read()
    {
        var capture = Capture.Get("dns/0009");

        Assert.Equal(QueryOutcome.Question, QueryMessage.Read(capture.Question, out var query));
        Assert.Equal(DnsName.FromText("redis.service.consul")!, query.Name.ToArray());
        Assert.Equal(RecordType.A, query.Type);
        Assert.True(query.HasEdns);
        Assert.Equal(1232, query.UdpSize);
    }

    [Fact]
    public void Every_captured_query_is_read_and_every_response_is_ignored() =>
        Assert.All(
            Capture.All,
            capture =>
            {
                Assert.Equal(QueryOutcome.Question, QueryMessage.Read(capture.Question, out _));
                Assert.Equal(QueryOutcome.Ignore, QueryMessage.Read(capture.Response, out _));
            }
        );

    [Theory]
    [InlineData(5, 0)]
    [InlineData(5, 2)]
    [InlineData(7, 2)]
    [InlineData(9, 2)]
    [InlineData(11, 3)]
    public void Query_with_impossible_section_counts_is_malformed(int position, byte count)
    {
        var query = Client.Query("web.service.consul", RecordType.A);
        query[position] = count;

        Assert.Equal(QueryOutcome.Malformed, QueryMessage.Read(query, out _));
    }

    [Fact]
    public void A_query_that_is_cut_off_anywhere_is_rejected()
    {
        var query = Client.Query("web.service.consul", RecordType.A, 4096, option: [0, 8, 0, 7, 0, 1, 24, 0, 10, 1, 2]);
        for (var length = QueryMessage.HeaderLength; length < query.Length; length++)
        {
            Assert.Equal(QueryOutcome.Malformed, QueryMessage.Read(query.AsSpan(0, length), out _));
        }

        Assert.Equal(QueryOutcome.Ignore, QueryMessage.Read(query.AsSpan(0, QueryMessage.HeaderLength - 1), out _));
    }

    [Fact]
    public void A_query_with_a_pointer_is_rejected()
    {
        byte[] query = [0, 1, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0xC0, 12, 0, 1, 0, 1];

        Assert.Equal(QueryOutcome.Malformed, QueryMessage.Read(query, out _));
    }

    [Fact]
    public void Any_packet_gets_a_well_formed_response_or_no_response()
    {
        // Goal: no packet breaks the agent. Method: captured queries with bytes changed, cut and added, and noise.
        var catalog = new FakeCatalog();
        catalog.Add("n1", "10.0.0.1", "redis", 6379, HealthStatus.Passing);
        var client = new Client(catalog, Client.Settings with { AltDomain = "alt.test" });
        var queries = Capture.All.Select(capture => capture.Question).ToArray();
        var mutated =
            from question in Gen.OneOf(queries)
            from changes in Gen.Select(Gen.Int[0, question.Length - 1], Gen.Byte).Array[0, 6]
            from length in Gen.Int[0, question.Length]
            from tail in Gen.Byte.Array[0, 20]
            select Mutate(question, changes, length, tail);
        var packets = Gen.Frequency((8, mutated), (1, Gen.Byte.Array[0, 600]));

        Gen.Select(packets, Gen.OneOf(Transport.Udp, Transport.Tcp))
            .Sample(
                (packet, transport) =>
                {
                    var response = client.AskRaw(packet, transport);
                    if (response.Length > 0)
                    {
                        var decoded = Decoded.Read(response);
                        Assert.Equal((ushort)((packet[0] << 8) | packet[1]), decoded.Id);
                        Assert.StartsWith("qr", decoded.Flags, StringComparison.Ordinal);
                    }
                },
                iter: 20_000,
                threads: 1
            );
    }

    private static byte[] Mutate(byte[] question, (int Position, byte Value)[] changes, int length, byte[] tail)
    {
        byte[] packet = [.. question];
        foreach (var (position, value) in changes)
        {
            packet[position] = value;
        }

        // Most keep their length, or the parser's end is all that is tested.
        return length % 3 == 0 ? [.. packet[..length], .. tail] : packet;
    }
}
