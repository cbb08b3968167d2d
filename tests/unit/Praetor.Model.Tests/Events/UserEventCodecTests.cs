using Praetor.Foundation.Wire;
using Praetor.Model.Events;
using Praetor.Model.Tests.Captures;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Model.Tests.Events;

/// <summary>The form of user events, which Consul puts into its requests to fire them: byte for byte.</summary>
public sealed class UserEventCodecTests
{
    private static readonly List<byte[]> Recorded =
    [
        .. Capture
            .Rpc.Where(static it => it.Kind == EventMethods.Fire.Name)
            .Select(static it => WireRecords.Decode<EventFireRequest>(it.Bytes).Payload!),
    ];

    [Fact]
    public void Events_of_Consul_survive_a_round_trip_unchanged()
    {
        Assert.True(Recorded.Count >= 6, $"only {Recorded.Count}");
        Assert.All(
            Recorded,
            static bytes => Assert.Equal(bytes, UserEventCodec.Encode(UserEventCodec.Decode(bytes, 7)))
        );
    }

    [Fact]
    public void Every_field_is_read_and_the_time_is_that_of_the_pool()
    {
        var it = UserEventCodec.Decode(Recorded[0], 7);

        Assert.Equal(("da29b7a0-a97b-888a-4d85-4effd0da8990", "deploy", 1), (it.ID, it.Name, it.Version));
        Assert.Equal(("c.*", "web", "v1"), (it.NodeFilter, it.ServiceFilter, it.TagFilter));
        Assert.Equal("payload-1"u8.ToArray(), it.Payload);
        Assert.Equal(7UL, it.LTime);
    }

    [Theory]
    [InlineData(31)]
    [InlineData(32)]
    [InlineData(255)]
    [InlineData(256)]
    [InlineData(70_000)]
    public void Strings_and_bytes_of_any_length_survive_a_round_trip(int length)
    {
        var it = new UserEvent
        {
            ID = new string('i', length),
            Name = "ü",
            Payload = new byte[length],
            Version = 1,
        };

        var again = UserEventCodec.Decode(UserEventCodec.Encode(it), 0);

        Assert.True(it.SameContent(again));
    }

    [Fact]
    [FuzzTarget(typeof(UserEventCodec))]
    public void Broken_events_cause_only_the_expected_exception() =>
        DecoderFuzz.Run<WireFormatException>(Recorded, static bytes => UserEventCodec.Decode(bytes, 0));
}
