using System.Text;
using System.Text.Json;
using Google.Protobuf;
using Praetor.Foundation.Text;
using Praetor.Grpc.Messages;
using Praetor.Model.Catalog;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Json;
using Praetor.Model.Peerings;
using Praetor.Model.PeerStreams;
using Praetor.Server.PeerStreams;
using Praetor.Server.Tests.Running;
using Praetor.State;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Server.Tests.PeerStreams;

/// <summary>A server takes the place of one side of streams that were recorded between two servers of Consul.</summary>
public sealed class StreamReplayTests
{
    private const string AcceptorCluster = "c4c4fc31-1c46-042a-a4f5-a3e215f75bd2";
    private const string DialerCluster = "8d969464-2de7-4b68-54f9-c4046be0e404";

    /// <summary>
    /// The server gets the HTTP requests of its side and the messages of the other, at their times. Before each request
    /// and in the end, its own requests and heartbeats are the recorded ones, the services that it has exported are so
    /// byte for byte, and it has what it was sent.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Server_sends_and_imports_the_same_data_as_Consul_in_the_recording(bool isDialer) =>
        RunAs(
            isDialer,
            async peer =>
            {
                var recorded = RecordedStream.ReadMessages(RecordedStream.Calls[1]);
                foreach (var (_, text) in ReadActions(RecordedStream.Calls[0]))
                {
                    await DoAsync(peer, text, isDialer);
                }

                var (began, played) = (await OpenAsync(peer, recorded, isDialer), 1);
                foreach (var (at, text) in ReadActions(RecordedStream.Calls[1]).Append((46_000, "the end")))
                {
                    for (; played < recorded.Count && recorded[played].AfterMs < at; played++)
                    {
                        await peer.PassAsync(
                            Math.Max(0, (recorded[played].AfterMs / 1000.0) - (peer.Now - began).TotalSeconds)
                        );
                        await peer.SendAsync(recorded[played].IsOfDialer == isDialer ? [] : [recorded[played].Message]);
                    }

                    await peer.PassAsync(seconds: 0.6);
                    AssertSent(peer.Received, recorded[..played].FindAll(it => it.IsOfDialer == isDialer));
                    await AssertImportedAsync(peer, recorded[..played].FindAll(it => it.IsOfDialer != isDialer));
                    await DoAsync(peer, text, isDialer);
                }

                Assert.Equal("ACTIVE", (await peer.PeeringAsync()).State);
            }
        );

    [Theory]
    [InlineData(3, false)]
    [InlineData(3, true)]
    [InlineData(5, false)]
    [InlineData(5, true)]
    public void Deletion_ends_the_stream_as_recorded(int call, bool isDialer) =>
        RunAs(
            isDialer,
            async peer =>
            {
                var recorded = RecordedStream.ReadMessages(RecordedStream.Calls[call]);
                await OpenAsync(peer, recorded, isDialer);
                await peer.SendAsync(
                    recorded[1..].Where(it => it.IsOfDialer != isDialer).Select(static it => it.Message)
                );
                await peer.PassAsync(seconds: 1);
                var isDeletedHere = recorded[^1].IsOfDialer == isDialer;
                if (isDeletedHere)
                {
                    await peer.Server.CallAsync(PeeringMethods.Delete, new() { Peering = new() { Name = peer.Name } });
                }

                await peer.PassAsync(seconds: 60);

                Assert.NotNull(peer.End);
                Assert.Equal(isDeletedHere, peer.Received[^2] is PeerTerminated);
                Assert.Equal(isDeletedHere ? "" : "TERMINATED", (await peer.PeeringAsync()).State);
                Assert.Equal(isDialer ? 1 : 0, peer.Dialed.Count);
                Assert.Empty(await peer.InstancesAsync("api"));
            }
        );

    [Fact]
    public void Wrong_messages_of_a_dialer_get_the_recorded_responses() =>
        PlayedPeer.Run(static async peer =>
        {
            await peer.BeAcceptedAsync();
            var rows = RecordedStream.Rejections.Where(RecordedStream.IsStream).ToList();
            var good = (PeerOpen)ReadRequests(rows[5])[0];
            foreach (var row in rows)
            {
                await peer.DialAsync([.. ReadRequests(row).Select(it => it is PeerOpen open ? Own(open) : it)]);
                await peer.PassAsync(seconds: 1);

                var responses = row.GetProperty("responses")
                    .EnumerateArray()
                    .Select(static it => Convert.FromHexString(it.Text("hex")));
                Assert.Equal(RequestsAmong(responses.Select(PlayedPeer.Decode)), RequestsAmong(peer.Received));
                if (row.GetProperty("status") is { ValueKind: JsonValueKind.Object } status)
                {
                    Assert.Equal(
                        (status.GetProperty("code").GetInt32(), status.Text("message")),
                        ((int?)peer.End?.Code, peer.End?.Text)
                    );
                }

                await peer.CloseAsync();
            }

            Assert.Equal(
                ("TERMINATED", "dc7"),
                ((await peer.PeeringAsync()).State, (await peer.PeeringAsync()).Remote.Datacenter)
            );

            PeerOpen Own(PeerOpen open) =>
                open with
                {
                    PeerId = open.PeerId == good.PeerId ? peer.Opening.PeerId : open.PeerId,
                    Secret = open.Secret == good.Secret ? peer.Opening.Secret : open.Secret,
                };
        });

    /// <summary>
    /// What passes the decoder and the rules is applied to a state, which must take it, and then has nothing more to
    /// write.
    /// </summary>
    [Fact]
    [FuzzTarget(typeof(PeerResources))]
    public void Fuzzed_peer_messages_do_not_crash_the_decoder_or_the_import() =>
        DecoderFuzz.Run<InvalidProtocolBufferException>(
            [
                .. RecordedStream
                    .Calls.Where(RecordedStream.IsStream)
                    .SelectMany(RecordedStream.ReadMessages)
                    .Where(static it => it.Message is not PeerRequest { Nonce.Length: > 0 })
                    .Select(static it => it.Bytes),
            ],
            static bytes =>
            {
                var response = PlayedPeer.Decode(bytes) as PeerResponse;
                _ = response?.Resource is RootsResource roots
                    ? ImportRules.Validate(roots.Bundle, new StateStore().View())
                    : null;
                _ = response?.Resource is AddressesResource servers
                    ? ImportRules.ValidateAddresses(servers.Addresses)
                    : null;
                if (
                    response?.Resource is InstancesResource it
                    && ImportRules.Validate(response.Id, it.Instances) is null
                )
                {
                    var (store, wanted) = (new StateStore(), ImportRules.Rewritten("b", it.Instances));
                    ImportPlanTests.Apply(
                        store,
                        new ImportPlan(store.View(), new ServiceKey(response.Id, "b"), wanted)
                    );
                    Assert.Empty(new ImportPlan(store.View(), new ServiceKey(response.Id, "b"), wanted).Entries);
                }
            },
            bytesAllowed: 256 * 1024
        );

    private static void RunAs(bool isDialer, Func<PlayedPeer, Task> test) =>
        PlayedPeer.Run(test, isDialer ? "dc2" : "dc1", isDialer ? DialerCluster : AcceptorCluster);

    /// <returns>When the stream was opened.</returns>
    private static async Task<TimeSpan> OpenAsync(PlayedPeer peer, List<RecordedMessage> recorded, bool isDialer)
    {
        await (
            isDialer ? peer.BeDialedAsync("a", (PeerOpen)recorded[0].Message, "127.0.0.2:8503") : peer.BeAcceptedAsync()
        );
        await (isDialer ? Task.CompletedTask : peer.DialAsync(peer.Opening));
        return peer.Now;
    }

    private static IEnumerable<(int At, string Text)> ReadActions(JsonElement call) =>
        call.GetProperty("did")
            .EnumerateArray()
            .Select(static it => (it.GetProperty("afterMs").GetInt32(), it.Text("did")));

    /// <summary>
    /// Such as <c>a1: PUT /v1/config {...} -> 200</c>. What another server did, or what concerns roots and servers, is
    /// skipped.
    /// </summary>
    private static Task DoAsync(PlayedPeer peer, string text, bool isDialer)
    {
        var (words, datacenter) = (text.Split(" -> ")[0].Split(' ', 4), isDialer ? "dc2" : "dc1");
        var body = Encoding.UTF8.GetBytes(words[^1]);
        return (words[0] == (isDialer ? "b1:" : "a1:") ? words[2] : "") switch
        {
            "/v1/catalog/register" => peer.Server.CallAsync(
                CatalogMethods.Register,
                GoJson.Decode<RegisterRequest>(body) with
                {
                    Datacenter = datacenter,
                }
            ),
            "/v1/catalog/deregister" => peer.Server.CallAsync(
                CatalogMethods.Deregister,
                GoJson.Decode<DeregisterRequest>(body)
            ),
            "/v1/config" => peer.Server.WriteAsync(
                ConfigEntryKinds.ExportedServices,
                "default",
                words[3][words[3].IndexOf("\"Services\"", StringComparison.Ordinal)..^1]
            ),
            "/v1/config/exported-services/default" => peer.Server.CallAsync(
                ConfigEntryMethods.Delete,
                new(MeshCalls.Entry(ConfigEntryKinds.ExportedServices, "default"))
            ),
            _ => Task.CompletedTask,
        };
    }

    private static void AssertSent(List<PeerMessage> sent, List<RecordedMessage> recorded)
    {
        Assert.Equal(
            recorded
                .Where(static it => it.Message is not PeerResponse)
                .Select(static it => Convert.ToHexString(it.Bytes)),
            sent.Where(static it => it is not PeerResponse)
                .Select(static it => Convert.ToHexString(PlayedPeer.Encode(it)))
        );
        Assert.Equal(Contents(recorded.Select(static it => it.Bytes)), Contents(sent.Select(PlayedPeer.Encode)));
        Assert.Equal(
            sent.OfType<PeerResponse>().Select(static (_, at) => $"{at + 1:x8}"),
            sent.OfType<PeerResponse>().Select(static it => it.Nonce)
        );

        static IEnumerable<string> Contents(IEnumerable<byte[]> messages) =>
            from it in Kept(messages)
            select it.Response.Resource switch
            {
                RootsResource roots => $"{it.Response.Id} {roots.Bundle.TrustDomain}",
                AddressesResource => it.Response.Id,
                _ => $"{it.Response.Id} {RecordedMessage.ResourceIn(it.Bytes)}",
            };
    }

    private static async Task AssertImportedAsync(PlayedPeer peer, List<RecordedMessage> recorded)
    {
        var kept = Kept(recorded.Select(static it => it.Bytes))
            .ToDictionary(static it => it.Response.Id, static it => it.Response.Resource);
        foreach (var name in (string[])["api", "db", "web", "web-sidecar-proxy"])
        {
            var sent = (kept.GetValueOrDefault(name) as InstancesResource)?.Instances ?? [];
            Assert.Equal(sent.Select(Summary), (await peer.InstancesAsync(name)).Select(Summary));
        }

        var (peering, bundle) = (await peer.PeeringAsync(), (RootsResource)kept["roots"]!); // Kept has resources only.
        Assert.Equal(bundle.Bundle.RootPems, peering.PeerCAPems);
        Assert.Equal(
            (kept["exported-service-list"] as NamesResource)?.Names,
            peering.StreamStatus.ImportedServices ?? []
        );
        Assert.Equal(
            (kept.GetValueOrDefault("server-addrs") as AddressesResource)?.Addresses ?? [],
            peering.PeerServerAddresses ?? []
        );

        static string Summary(CheckServiceNode it) =>
            $"{it.Node?.Name} {it.Node?.Address} {it.Node?.Datacenter} {it.Service?.ID} {it.Service?.Port} {it.Service?.Meta?.Count} "
            + $"{it.Service?.Connect.PeerMeta?.Sni?[0]} {string.Join(' ', (it.Checks ?? []).Select(static check => check.CheckID + check.Status))}";
    }

    /// <summary>The responses that an importer has kept after these messages, by ID.</summary>
    private static IEnumerable<(PeerResponse Response, byte[] Bytes)> Kept(IEnumerable<byte[]> messages)
    {
        var kept = new List<(PeerResponse Response, byte[] Bytes)>();
        foreach (var bytes in messages)
        {
            if (PlayedPeer.Decode(bytes) is PeerResponse response)
            {
                var listed = (response.Resource as NamesResource)?.Names.ToHashSet(NameCase.Comparer);
                kept.RemoveAll(it =>
                    it.Response.Id == response.Id
                    || (
                        it.Response.Resource is InstancesResource
                        && listed is not null
                        && !ExportedInstances.IsKeptBy(listed, it.Response.Id)
                    )
                );
                kept.AddRange(response.Resource is InstancesResource { Instances: [] } ? [] : [(response, bytes)]);
            }
        }

        return kept.OrderBy(static it => it.Response.Id, StringComparer.Ordinal);
    }

    private static List<PeerMessage> ReadRequests(JsonElement row) =>
        [
            .. row.GetProperty("requestHex")
                .EnumerateArray()
                .Select(static it => PlayedPeer.Decode(Convert.FromHexString(it.GetString() ?? ""))),
        ];

    private static List<PeerRequest> RequestsAmong(IEnumerable<PeerMessage> messages) =>
        [.. messages.OfType<PeerRequest>()];
}
