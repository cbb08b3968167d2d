using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Praetor.Foundation.Limits;
using Praetor.Grpc.Messages;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.Model.Mesh;
using Praetor.Model.Peerings;
using Praetor.Model.PeerStreams;
using Praetor.Model.Protos;
using Praetor.Model.Subscriptions;
using Xunit;
using static Praetor.Server.Tests.PeerStreams.ImportPlanTests;

namespace Praetor.Server.Tests.PeerStreams;

/// <summary>What a peer that has a valid secret cannot do.</summary>
public sealed class UntrustedPeerTests
{
    private static readonly CheckServiceNode Web = Instance("n1", "web");
    private static readonly NodeService Service = Web.Service!; // Instance makes one.

    private static readonly PeeringTrustBundle Bundle = RecordedStream
        .ReadMessages(RecordedStream.Calls[1])
        .Select(static it => (it.Message as PeerResponse)?.Resource)
        .OfType<RootsResource>()
        .First()
        .Bundle;

    [Fact]
    public void Peer_writes_under_its_own_name_whatever_it_claims() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.Server.RegisterAsync("n1", "web");
            await peer.ConnectAsync();
            var claimed = Web with
            {
                Node = new()
                {
                    Name = "n1",
                    Address = "6.6.6.6",
                    PeerName = "c",
                },
                Service = Service with
                {
                    PeerName = "c",
                    Connect = new() { Native = true, PeerMeta = new() },
                },
            };

            Assert.Null(await peer.OfferAsync("web", new InstancesResource([claimed])));
            Assert.Null(await peer.OfferAsync("roots", new RootsResource(new(Bundle) { PeerName = "c" })));

            Assert.Equal("10.0.0.1", Assert.Single(await peer.InstancesAsync("web", from: "")).Node?.Address);
            Assert.Empty(await peer.InstancesAsync("web", from: "c"));
            Assert.False(Assert.Single(await peer.InstancesAsync("web")).Service?.Connect.Native);
            Assert.Equal(Bundle.RootPems, (await peer.PeeringAsync()).PeerCAPems);
        });

    /// <summary>Bug: a peer could store 256 MiB, however little memory the servers had.</summary>
    [Fact]
    public void Import_is_rejected_when_the_state_quota_is_reached() =>
        PlayedPeer.Run(async peer =>
        {
            await peer.ConnectAsync();
            await peer.Server.CallAsync(
                KvMethods.Apply,
                new()
                {
                    Op = KvOp.Set,
                    Entry = new() { Key = "k", Value = new byte[2_000_000] },
                }
            );
            peer.Server.LimitState(1024 * 1024);

            Assert.Contains(
                "reached its quota",
                await peer.OfferAsync("web", new InstancesResource([Web])),
                StringComparison.Ordinal
            );
            Assert.Empty(await peer.InstancesAsync("web"));
        });

    /// <summary>Bug: such a list made each response about the peering 47 MB long.</summary>
    [Fact]
    public void List_of_long_escaped_names_is_rejected() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();

            Assert.Null(
                await peer.OfferAsync("list", new NamesResource([.. Enumerable.Repeat(new string('a', 160), 5000)]))
            );
            Assert.NotNull(
                await peer.OfferAsync("list", new NamesResource([.. Enumerable.Repeat(new string('<', 160), 5000)]))
            );
        });

    [Fact]
    public void Invalid_instances_are_rejected_with_a_logged_reason_and_the_stream_continues() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            (string Fault, CheckServiceNode[] Instances)[] cases =
            [
                ("no node name", [Web with { Node = null }]),
                ("no service ID", [Web with { Service = Service with { ID = "" } }]),
                ("a check has no ID", [Web with { Checks = [new() { ServiceID = "web" }] }]),
                ("does not belong to its instance", [Web with { Checks = [new() { CheckID = "serfHealth" }] }]),
                (
                    "the gossip health check",
                    [Web with { Checks = [new() { CheckID = "serfhealth", ServiceID = "web" }] }]
                ),
                ("belongs to another service", [Instance("n1", "db")]),
                ("the same ID", [Web, Instance("N1", "web")]),
                (
                    "not a UUID",
                    [
                        Web with
                        {
                            Node = new() { Name = "n1", ID = "x" },
                        },
                    ]
                ),
                ("longer than 1024", [Instance(new string('n', 1025), "web")]),
                ("neither a typical", [Web with { Service = Service with { Kind = ServiceKinds.TerminatingGateway } }]),
                ("neither a typical", [Web with { Service = Service with { Kind = ServiceKinds.ConnectProxy } }]),
                ("more than 8 checks", [Web with { Checks = [.. Enumerable.Repeat(HealthCheck.Empty, 9)] }]),
                ("an instance is longer", [Web with { Service = Service with { Tags = [new string('t', 300_000)] } }]),
            ];

            foreach (var (fault, instances) in cases)
            {
                Assert.Contains(
                    fault,
                    await peer.OfferAsync("web", new InstancesResource(instances)),
                    StringComparison.Ordinal
                );
            }

            Assert.Empty(await peer.InstancesAsync("web"));
            Assert.Contains(peer.Log.Lines, static it => it.Text.Contains("no node name", StringComparison.Ordinal));
            Assert.Null(await peer.OfferAsync("web", new InstancesResource([Instance("n1", "web", status: "fine")])));
        });

    [Fact]
    public void Root_certificates_that_would_disable_TLS_break_proxies_or_impersonate_this_mesh_are_rejected() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            var own = (await peer.Server.CallAsync(CAMethods.Roots, new())).TrustDomain;
            PeeringTrustBundle[] bundles =
            [
                new() { TrustDomain = "far.consul" },
                new() { TrustDomain = "far.consul", RootPems = { "no certificate" } },
                new() { TrustDomain = "far.consul", RootPems = { Bundle.RootPems[0] + "-----BEGIN CERTIFICATE-----" } },
                new(Bundle) { TrustDomain = ".*|far" },
                new(Bundle) { TrustDomain = own },
                new(Bundle) { TrustDomain = own.Replace('.', 'x') },
            ];

            foreach (var bundle in bundles)
            {
                Assert.NotNull(await peer.OfferAsync("roots", new RootsResource(bundle)));
            }

            Assert.NotNull(await peer.OfferAsync("server-addrs", new AddressesResource(["10.0.0.1:1"])));
            Assert.Empty((await peer.PeeringAsync()).PeerCAPems ?? []);
        });

    [Fact]
    public void Root_certificate_of_a_peer_may_be_a_certificate_chain() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            var chain = Bundle.RootPems[0] + Bundle.RootPems[0];
            var bundle = new PeeringTrustBundle { TrustDomain = "far.consul", RootPems = { chain } };

            Assert.Null(await peer.OfferAsync("roots", new RootsResource(bundle)));
        });

    [Fact]
    public void Peer_may_share_the_trust_domain_of_another_peer_only_if_it_adds_no_root_certificate() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            await peer.OfferAsync("roots", new RootsResource(Bundle));
            var other = (await peer.Server.CallAsync(CAMethods.Roots, new())).Roots![0].RootCert; // The server has one.
            await peer.BeDialedAsync("c", peer.Opening, "10.0.0.1:1");

            Assert.Null(await peer.OfferAsync("roots", new RootsResource(Bundle)));
            Assert.NotNull(await peer.OfferAsync("roots", new RootsResource(new(Bundle) { RootPems = { other } })));
        });

    [Fact]
    public void Flood_of_changes_is_read_at_the_sustained_rate_limit() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();
            var began = peer.Now;

            await peer.SendAsync(
                Enumerable.Repeat(
                    new PeerResponse
                    {
                        Url = ResourceUrls.Roots,
                        Id = "roots",
                        Nonce = "1",
                        Resource = new RootsResource(Bundle),
                    },
                    200
                )
            );

            Assert.InRange((peer.Now - began).TotalSeconds, 10, 20);
        });

    [Fact]
    public void Response_with_an_overlong_nonce_closes_the_stream_with_a_logged_reason() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.ConnectAsync();

            await peer.SendAsync(
                new PeerResponse
                {
                    Url = ResourceUrls.Names,
                    Id = "",
                    Nonce = new string('n', 1000),
                }
            );

            Assert.Equal(CallCode.InvalidArgument, peer.End?.Code);
            Assert.Contains(
                peer.Log.Lines,
                static it => it.Text.Contains("response is too long", StringComparison.Ordinal)
            );
        });

    /// <summary>Bug: generate-token ignored the networks if the peering existed.</summary>
    [Fact]
    public void Another_peering_token_replaces_the_allowed_networks_only_if_it_has_some() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.BeAcceptedAsync();
            foreach (var networks in (string[])["10.0.0.0/8", "203.0.113.0/24"])
            {
                var meta = new Dictionary<string, string> { ["allowed-networks"] = networks };
                await peer.Server.CallAsync(PeeringMethods.GenerateToken, new() { PeerName = peer.Name, Meta = meta });
                await peer.BeAcceptedAsync();

                Assert.Equal(meta, (await peer.PeeringAsync()).Meta);
            }
        });

    /// <summary>Bug: rotating the secret lifted the restriction.</summary>
    [Fact]
    public void Establishing_a_peering_again_keeps_the_allowed_networks() =>
        PlayedPeer.Run(static async peer =>
        {
            var meta = new Dictionary<string, string> { ["allowed-networks"] = "10.0.0.0/8" };
            var opening = new PeerOpen
            {
                PeerId = "11111111-2222-4333-8444-555555555555",
                Secret = "21111111-2222-4333-8444-555555555555",
            };
            await peer.BeDialedAsync("b", opening, "10.0.0.1:8503");
            var token = new PeeringToken
            {
                ServerAddresses = ["10.0.0.1:8503"],
                ServerName = "server.peer",
                PeerID = opening.PeerId,
            };
            await peer.Server.CallAsync(
                PeeringMethods.Establish,
                new()
                {
                    PeerName = "b",
                    PeeringToken = token.Encode(),
                    Meta = meta,
                }
            );

            await peer.BeDialedAsync("b", opening, "10.0.0.1:8503");

            Assert.Equal(meta, (await peer.PeeringAsync()).Meta);
        });

    [Theory]
    [InlineData(ResourceUrls.Instances)]
    [InlineData(ResourceUrls.Names)]
    [InlineData(ResourceUrls.Roots)]
    [InlineData(ResourceUrls.Addresses)]
    public void Maximum_size_resource_full_of_empty_elements_is_rejected_with_bounded_allocation(string url)
    {
        var bytes = new byte[SizeLimits.Peers.MessageBytes];
        for (var at = 0; at < bytes.Length; at += 2)
        {
            bytes[at] = 0x0a;
        }

        var resource = new Any { TypeUrl = url, Value = ByteString.CopyFrom(bytes) };
        var before = GC.GetAllocatedBytesForCurrentThread();

        Assert.IsType<MalformedResource>(PeerResources.Decode(url, resource));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 4L * bytes.Length);
    }
}
