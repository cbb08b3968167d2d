using CsCheck;
using Praetor.Dns.Messages;
using Praetor.Dns.Tests.Fakes;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Dns.Tests.Answers;

/// <summary>The laws of leaving out, for catalogs, settings and queries of all kinds.</summary>
public sealed class TrimmingTests
{
    private static readonly Gen<Case> Cases = Gen.Select(
        Gen.Int[0, 90],
        Gen.Int[1, 50],
        Gen.Int[0, 3],
        Gen.OneOf(Gen.Const(0), Gen.Int[1, 5000]),
        Gen.OneOf(RecordType.A, RecordType.Srv, RecordType.Any, RecordType.Txt),
        Gen.Int[1, 12],
        Gen.Bool,
        Gen.Bool,
        (instances, nameLength, metas, edns, type, limit, truncate, compression) =>
            new Case(instances, nameLength, metas, edns, type, limit, truncate, compression)
    );

    [Fact]
    public void Response_never_exceeds_the_size_that_the_client_accepts() =>
        Cases.Sample(
            it =>
            {
                var length = it.AskRaw(Transport.Udp).Length;
                Assert.InRange(length, 12, Math.Max(512, it.Edns) - 8);
            },
            iter: 300
        );

    [Fact]
    public void Truncation_flag_is_set_exactly_when_it_is_enabled_and_answer_records_were_left_out() =>
        Cases.Sample(
            it =>
            {
                var part = Decoded.Read(it.AskRaw(Transport.Udp));
                var whole = Decoded.Read(it.AskRaw(Transport.Tcp));
                var isCut = part.Answers.Count < whole.Answers.Count;
                Assert.Equal(it.EnableTruncate && isCut, part.Flags.Contains("tc", StringComparison.Ordinal));
            },
            iter: 300
        );

    [Fact]
    public void Trimmed_response_keeps_only_the_extra_records_of_its_remaining_targets() =>
        Cases
            .Where(it => it.Type == RecordType.Srv)
            .Sample(
                it =>
                {
                    var part = Decoded.Read(it.AskRaw(Transport.Udp));
                    var targets = part.Answers.Select(response => response.Split(' ')[^1]).ToList();
                    var owners = Records(part).Select(extra => extra.Split(' ')[0]);
                    // Bug: node metadata displaced SRV records, down to an empty response.
                    var hasMetadata = targets.Count == it.Instances && Records(part).Count > targets.Count;
                    Assert.Equal(
                        targets.SelectMany(target => Enumerable.Repeat(target, hasMetadata ? it.Metas + 1 : 1)),
                        owners
                    );
                    Assert.Equal(it.Instances > 0, targets.Count > 0);
                },
                iter: 300
            );

    [Fact]
    public void Trimming_keeps_as_many_records_as_fit() =>
        Cases
            .Where(it => it is { Edns: > 512, Type: RecordType.Srv, Instances: > 0 })
            .Sample(
                it =>
                {
                    var length = it.AskRaw(Transport.Udp).Length;
                    var part = Decoded.Read(it.AskRaw(Transport.Udp));
                    // All instances are of one size, except that numbers in names have one digit or two.
                    if (part.Answers.Count is > 0 and var count && count < it.Instances)
                    {
                        Assert.InRange(length + (length / count), it.Edns - 8 - 100, int.MaxValue);
                    }
                },
                iter: 300
            );

    [Fact]
    public void Compression_changes_nothing_but_the_length() =>
        Cases.Sample(
            it =>
            {
                var compressed = (it with { DisableCompression = false }).AskRaw(Transport.Tcp);
                var plain = (it with { DisableCompression = true }).AskRaw(Transport.Tcp);
                var (left, right) = (Decoded.Read(compressed), Decoded.Read(plain));
                Assert.Equal(right.Answers, left.Answers);
                Assert.Equal(right.Authority, left.Authority);
                Assert.Equal(right.Extras, left.Extras);
                Assert.InRange(compressed.Length, 12, plain.Length);
            },
            iter: 300
        );

    [Theory]
    [InlineData(0, 2)]
    [InlineData(4096, 2)]
    public void Address_records_have_their_own_limit(int edns, int count)
    {
        var it = new Case(20, 5, 0, edns, RecordType.A, 5, false, false);
        var settings = it.Settings with { ARecordLimit = 2 };

        var response = Decoded.Read(it.AskRaw(Transport.Udp, settings));

        Assert.Equal(count, response.Answers.Count);
        Assert.Equal(count, Decoded.Read(it.AskRaw(Transport.Tcp, settings)).Answers.Count);
    }

    [Fact]
    public void Response_is_trimmed_to_512_bytes_by_its_uncompressed_size()
    {
        var it = new Case(
            Instances: 9,
            NameLength: 50,
            0,
            Edns: 0,
            RecordType.Srv,
            3,
            false,
            DisableCompression: false
        );

        var compressed = Decoded.Read(it.AskRaw(Transport.Udp));
        var plain = Decoded.Read((it with { DisableCompression = true }).AskRaw(Transport.Udp));

        Assert.Equal((2, 2), (compressed.Answers.Count, plain.Answers.Count));
    }

    [Fact]
    public void A_large_response_fits_into_a_TCP_message()
    {
        // Names of this length do not fit for 1024 services, so it is the size that limits.
        var it = new Case(1500, 50, 0, 0, RecordType.Srv, 3, EnableTruncate: true, DisableCompression: true);

        var raw = it.AskRaw(Transport.Tcp);

        Assert.InRange(raw.Length, 65523 - 300, 65523);
        Assert.Contains("tc", Decoded.Read(raw).Flags, StringComparison.Ordinal);
    }

    [Fact]
    public void Trimming_drops_the_metadata_of_a_node_and_keeps_its_address()
    {
        var catalog = new FakeCatalog();
        catalog.AddNode(
            "foo",
            "10.1.0.1",
            [.. Enumerable.Range(0, 40).Select(i => ($"key{i}", "a value of some length"))]
        );

        var response = new Client(catalog, Client.Settings with { EnableTruncate = true }).Ask(
            "foo.node.consul",
            RecordType.A
        );

        Assert.Equal("qr aa tc rd", response.Flags);
        Assert.Equal(["foo.node.consul. 0 A 10.1.0.1"], response.Answers);
        Assert.Empty(response.Extras);
    }

    [Fact]
    public void Trimming_first_drops_the_metadata_of_nodes_that_are_not_SRV_targets()
    {
        var catalog = new FakeCatalog();
        for (var i = 0; i < 4; i++)
        {
            var service = new NodeService
            {
                Service = "web",
                Address = $"10.2.0.{i}",
                Port = i,
            };
            catalog.Add(catalog.AddNode($"n{i}", $"10.1.0.{i}", ("k", "v")), service, HealthStatus.Passing);
        }

        var client = new Client(catalog, Client.Settings);

        Assert.Equal(8, client.Ask("web.service.consul", RecordType.Srv, Transport.Tcp).Extras.Count);
        Assert.All(
            client.Ask("web.service.consul", RecordType.Srv).Extras,
            extra => Assert.Contains(".addr.dc1.consul. 0 A ", extra, StringComparison.Ordinal)
        );
    }

    /// <summary>
    /// RFC 6891 section 6.1.1: a server that understands EDNS responds to it with an OPT record. Consul leaves it out
    /// here.
    /// </summary>
    [Fact]
    public void Trimmed_response_keeps_its_OPT_record()
    {
        var catalog = new FakeCatalog();
        for (var i = 0; i < 100; i++)
        {
            catalog.Add($"n{i}", $"10.1.0.{i}", "web", i, HealthStatus.Passing);
        }

        var response = new Client(catalog, Client.Settings).Ask("web.service.consul", RecordType.A, edns: 800);

        Assert.InRange(response.Answers.Count, 10, 99);
        Assert.Contains(response.Extras, extra => extra.StartsWith("OPT", StringComparison.Ordinal));
    }

    /// <summary>The extras that are records of something: EDNS is none.</summary>
    private static List<string> Records(Decoded message) =>
        [.. message.Extras.Where(extra => !extra.StartsWith("OPT", StringComparison.Ordinal))];

    private sealed record Case(
        int Instances,
        int NameLength,
        int Metas,
        int Edns,
        RecordType Type,
        int UdpAnswerLimit,
        bool EnableTruncate,
        bool DisableCompression
    )
    {
        public DnsSettings Settings =>
            Client.Settings with
            {
                UdpAnswerLimit = UdpAnswerLimit,
                EnableTruncate = EnableTruncate,
                DisableCompression = DisableCompression,
            };

        public byte[] AskRaw(Transport transport, DnsSettings? settings = null)
        {
            var catalog = new FakeCatalog();
            for (var i = 0; i < Instances; i++)
            {
                var node = catalog.AddNode(
                    $"{new string('n', NameLength)}-{i}",
                    $"10.0.{i / 256}.{i % 256}",
                    [.. Enumerable.Range(0, Metas).Select(meta => ($"key{meta}", "value"))]
                );
                catalog.Add(node, new NodeService { Service = "web", Port = i }, HealthStatus.Passing);
            }

            return new Client(catalog, settings ?? Settings).AskRaw(
                Client.Query("web.service.consul", Type, Edns == 0 ? null : Edns),
                transport
            );
        }
    }
}
