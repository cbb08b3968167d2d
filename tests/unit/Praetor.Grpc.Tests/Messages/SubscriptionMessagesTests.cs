using System.Text.Json;
using Google.Protobuf;
using Praetor.Grpc.Messages;
using Praetor.Model.Subscriptions;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Grpc.Tests.Messages;

/// <summary>The messages of subscriptions against those of a real Consul.</summary>
public sealed class SubscriptionMessagesTests
{
    private static readonly IReadOnlyList<byte[]> Events = Recorded(static row =>
        row.GetProperty("responses").EnumerateArray().Select(static it => it.GetString()!)
    );

    private static readonly IReadOnlyList<byte[]> Requests = Recorded(static row =>
        [row.GetProperty("request").GetString()!]
    );

    [Fact]
    public void Recorded_events_are_written_as_Consul_writes_them()
    {
        Assert.True(Events.Count > 100);
        foreach (var bytes in Events)
        {
            var it = ReadEvent(bytes);
            Assert.NotNull(it);

            // Go writes the pairs of a map in random order.
            Assert.Equal(
                Convert.ToHexString([.. bytes.Order()]),
                Convert.ToHexString([.. it.ToMessage().ToByteArray().Order()])
            );
        }
    }

    [Fact]
    public void Recorded_requests_are_understood()
    {
        var old = ReadRequest(Convert.FromHexString("080112037765622a03646331"));
        Assert.Equal(("web", "dc1"), (old.Key, old.Datacenter));
        foreach (var request in Requests.Where(static it => it.Length > 10 && it[0] == 8))
        {
            var read = ReadRequest(request);
            Assert.Equal(read, ReadRequest(read.ToMessage().ToByteArray()));
        }
    }

    [Fact]
    [FuzzTarget(typeof(SubscriptionMessages))]
    public void Broken_events_are_rejected() =>
        DecoderFuzz.Run<InvalidProtocolBufferException>(Events, static bytes => ReadEvent(bytes));

    private static SubscriptionEvent? ReadEvent(byte[] bytes) => Protos.Event.Parser.ParseFrom(bytes).ToRecord();

    private static SubscribeRequest ReadRequest(byte[] bytes) =>
        Protos.SubscribeRequest.Parser.ParseFrom(bytes).ToRecord();

    private static IReadOnlyList<byte[]> Recorded(Func<JsonElement, IEnumerable<string>> messages) =>
        [
            .. File.ReadLines("Captures/subscriptions.jsonl")
                .SelectMany(line => messages(JsonElement.Parse(line)))
                .Select(Convert.FromHexString),
        ];
}
