using Praetor.Foundation.Wire;
using Xunit;

namespace Praetor.Model.Tests.Captures;

/// <summary>
/// Goal: what Consul wrote is understood to the last field, and what we write is what Consul would have written.
/// Method: decode each captured message, encode the result, compare byte for byte with maps as sets of pairs.
/// </summary>
public sealed class CaptureTests
{
    [Fact]
    public void Log_entries_survive_a_round_trip_unchanged() => ComeBack(Capture.Log, Reencoding.OfLog, 272);

    [Fact]
    public void Log_entries_of_configuration_and_intentions_survive_a_round_trip_unchanged()
    {
        Assert.Equal(43, Capture.MeshLog.Count);
        Assert.All(
            Capture.MeshLog,
            static capture => Assert.Equal(Inner(capture.Bytes), Inner(Reencoding.OfMeshLog[capture.Kind](capture.Bytes)))
        );
    }

    [Fact]
    public void Snapshot_records_survive_a_round_trip_unchanged() => ComeBack(Capture.Snapshot, Reencoding.OfSnapshot, 208);

    [Fact]
    public void Requests_and_replies_survive_a_round_trip_unchanged()
    {
        var replies = 0;
        foreach (var capture in Capture.Rpc)
        {
            var (request, reply) = Reencoding.ForMethod(capture.Kind);
            AssertSame(capture.Id + " request", capture.Bytes, request);
            if (capture.Reply is not null)
            {
                AssertSame(capture.Id + " reply", capture.Reply, reply);
                replies++;
            }
        }

        Assert.True(replies > 200, $"only {replies} replies were there to compare");
    }

    [Fact]
    public void Config_entries_survive_a_round_trip_unchanged()
    {
        // These messages are a string with several values in it.
        foreach (var capture in Capture.ConfigEntries)
        {
            var (request, reply) = Reencoding.ForMethod(capture.Kind);
            Assert.Equal(capture.Id + Inner(capture.Bytes), capture.Id + Inner(request(capture.Bytes)));
            if (capture.Reply is { } bytes)
            {
                Assert.Equal(capture.Id + Inner(bytes), capture.Id + Inner(reply(bytes)));
            }
        }
    }

    [Fact]
    public void Comparison_of_captures_detects_a_change_of_any_byte()
    {
        var bytes = Capture.Log.First(c => c.Kind == "Session").Bytes;
        var original = RawMsgPack.Describe(bytes);
        for (var i = 0; i < bytes.Length; i++)
        {
            var changed = bytes.ToArray();
            changed[i] ^= 1;
            Assert.NotEqual(original, DescribeOrNot(changed));
        }

        static string DescribeOrNot(byte[] bytes)
        {
            try
            {
                return RawMsgPack.Describe(bytes);
            }
            catch (Exception broken) when (broken is InvalidDataException or ArgumentException or IndexOutOfRangeException)
            {
                return "no message";
            }
        }
    }

    private static string Inner(byte[] message)
    {
        var reader = new MsgPackReader(message);
        return reader.NextKind == MsgPackKind.Raw
            ? RawMsgPack.DescribeSequence(reader.ReadRaw())
            : RawMsgPack.Describe(message);
    }

    private static void ComeBack(IReadOnlyList<Capture> captures, SortedList<string, Reencoding.Again> kinds, int count)
    {
        Assert.Equal(count, captures.Count);
        Assert.Equal(kinds.Keys, captures.Select(c => c.Kind).Distinct().Order(StringComparer.Ordinal));
        foreach (var capture in captures)
        {
            AssertSame(capture.Id, capture.Bytes, kinds[capture.Kind]);
        }
    }

    private static void AssertSame(string id, byte[] bytes, Reencoding.Again again)
    {
        var expected = id + "\n" + RawMsgPack.Describe(bytes);
        Assert.Equal(expected, id + "\n" + RawMsgPack.Describe(again(bytes)));
    }
}
