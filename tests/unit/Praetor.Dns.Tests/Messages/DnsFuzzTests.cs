using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Dns.Recursion;
using Praetor.Dns.Tests.Captures;
using Praetor.Dns.Tests.Fakes;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Dns.Tests.Messages;

/// <summary>
/// Packets of clients and of recursors, broken. They are rejected with a value, never with an exception.
/// </summary>
public sealed class DnsFuzzTests
{
    private static readonly Zones Zones = new(new DnsSettings { Datacenter = "dc1", Domain = "consul." });

    [Fact]
    [FuzzTarget(typeof(QueryMessage))]
    [FuzzTarget(typeof(Zones))]
    public void Decoder_survives_broken_queries() =>
        DecoderFuzz.Run(
            [.. Capture.All.Select(static it => it.Question)],
            static bytes =>
            {
                if (QueryMessage.Read(bytes, out var query) != QueryOutcome.Question)
                {
                    return false;
                }

                Zones.Read(query.Name, query.Type);
                return true;
            }
        );

    [Fact]
    [FuzzTarget(typeof(Responder))]
    public void Responder_survives_broken_queries()
    {
        var catalog = new FakeCatalog { VirtualIPs = { ["web"] = "240.0.0.1" }, Queries = { ["web"] = new() } };
        catalog.Add("alias", "n1.node.consul", "web", 80);
        catalog.Add("v6", "2001:db8::1", "web", 80);
        // So many instances do not fit into a UDP response.
        for (var number = 1; number <= 20; number++)
        {
            catalog.Add($"n{number}", $"10.0.0.{number}", "redis", 6379);
        }

        string[] names =
        [
            "web.service.consul",
            "tag.web.service.dc1.consul",
            "_web._tcp.service.http.port.dc1.dc.consul",
            "web.service.default.ns.default.ap.east.peer.consul",
            "web.connect.consul",
            "web.ingress.consul",
            "web.virtual.consul",
            "web.query.consul",
            "alias.node.consul",
            "0a000001.addr.dc1.consul",
            "1.0.0.10.in-addr.arpa",
            string.Concat(Enumerable.Repeat("1.", 32)) + "ip6.arpa",
        ];
        byte[] clientSubnet = [0, 8, 0, 7, 0, 1, 24, 0, 10, 0, 0];
        DecoderFuzz.Run(
            [
                .. Capture.All.Select(static it => it.Question),
                .. names.Select(name => Client.Query(name, RecordType.A, edns: 1232, option: clientSubnet)),
            ],
            bytes =>
            {
                // A responder caches its lookups. With a new responder, a failure depends only on its own input.
                var client = new Client(catalog, Client.Settings);
                catalog.Requests.Clear();
                client.AskRaw(bytes, Transport.Tcp);
                return client.AskRaw(bytes, Transport.Udp).Length > 0;
            },
            bytesAllowed: 1 << 20
        );
    }

    [Fact]
    [FuzzTarget(typeof(ReplyMessage))]
    public void Decoder_survives_broken_responses()
    {
        var captures = Capture.All.ToList();
        var compressed = new RecursorResponse(Client.Settings);
        var plain = new RecursorResponse(Client.Settings with { DisableCompression = true });
        var buffer = new byte[1 << 20];
        DecoderFuzz.Run(
            [.. captures.Select(static it => it.Response)],
            bytes =>
            {
                if (!captures.Any(it => ReplyMessage.Answers(bytes, it.Question)))
                {
                    return false;
                }

                ReplyMessage.AnswerSection(bytes);
                plain.Write(bytes, 512, buffer);
                compressed.Write(bytes, 512, buffer);
                return true;
            }
        );
    }
}
