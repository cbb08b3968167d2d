using System.Globalization;
using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Model.Tests.Captures;

/// <summary>
/// Goal: Praetor keeps every value that Consul 1.19.2 and 1.22 store and send. Method: decode each captured message and
/// encode the result. Both messages must have the same values. Go reads a missing field as its zero value, so zero
/// values do not count.
/// </summary>
public sealed class LaterCaptureTests
{
    // Praetor lacks this field, so it sorts such a reply by distance, as it does for the agents of Consul 1.16.
    private const string Unsupported = ".Source.DisableNode=True";

    [Fact]
    public void Log_entries_keep_their_values()
    {
        Assert.Equal(56, Capture.LaterLog.Count);
        Assert.All(Capture.LaterLog, static it => AssertKept(it.Id, it.Bytes, Reencoding.OfLaterLog[it.Kind]));
    }

    [Fact]
    public void Snapshot_records_keep_their_values()
    {
        Assert.Equal(47, Capture.LaterSnapshot.Count);
        Assert.All(
            Capture.LaterSnapshot,
            static it => AssertKept(it.Id, it.Bytes, Reencoding.OfLaterSnapshot[it.Kind])
        );
    }

    [Fact]
    public void Requests_and_replies_keep_their_values()
    {
        Assert.Equal(180, Capture.LaterRpc.Count);
        Assert.All(
            Capture.LaterRpc,
            static it =>
            {
                var (request, reply) = Reencoding.ForMethod(it.Kind);
                AssertKept($"{it.Id} request", it.Bytes, request);
                if (it.Reply is not null)
                {
                    AssertKept($"{it.Id} reply", it.Reply, reply);
                }
            }
        );
    }

    [Fact]
    public void Health_filters_have_the_numbers_of_Consul()
    {
        // Consul's DNS queries allow stale reads. The other calls with a filter came from HTTP requests with ?passing.
        var filters =
            from capture in Capture.LaterRpc
            where capture.Kind == HealthMethods.ServiceNodes.Name
            let request = WireRecords.Decode<ServiceSpecificRequest>(capture.Bytes)
            where request.HealthFilterType != InstanceFilter.AnyHealth
            orderby request.AllowStale
            select (request.AllowStale, request.HealthFilterType);

        Assert.Equal([(false, InstanceFilter.OnlyPassing), (true, InstanceFilter.NotCritical)], filters.Distinct());
    }

    private static void AssertKept(string id, byte[] bytes, Reencoding.Again again)
    {
        var (before, after) = (ListValues(bytes), ListValues(again(bytes)));
        var lost = before.Except(after).Except([Unsupported]);
        string[] changes = [.. lost.Select(static it => $"lost {it}"), .. after.Except(before).Select(static it => $"added {it}")];

        Assert.True(changes.Length == 0, $"{id}: {string.Join('\n', changes)}");
    }

    /// <summary>Returns a line such as <c>.Service.Ports[0].Port=80</c> for each value that is not zero.</summary>
    private static List<string> ListValues(byte[] message)
    {
        var values = new List<string>();
        var reader = new MsgPackReader(message);
        if (reader.NextKind == MsgPackKind.Raw)
        {
            AddRaw(reader.ReadRaw(), "", values);
        }
        else
        {
            Add(ref reader, "", values);
        }

        return values;
    }

    private static void Add(ref MsgPackReader reader, string path, List<string> values)
    {
        switch (reader.NextKind)
        {
            case MsgPackKind.Map:
                for (var left = reader.EnterMap(); left > 0; left--)
                {
                    Add(ref reader, $"{path}.{reader.ReadString()}", values);
                }

                reader.Leave();
                break;
            case MsgPackKind.Array:
                for (int at = 0, count = reader.EnterArray(); at < count; at++)
                {
                    Add(ref reader, $"{path}[{at}]", values);
                }

                reader.Leave();
                break;
            case MsgPackKind.Raw:
                AddRaw(reader.ReadRaw(), path, values);
                break;
            default:
                var text = Convert.ToString(MsgPackDynamic.Read(ref reader), CultureInfo.InvariantCulture);
                if (text is not (null or "" or "0" or "False"))
                {
                    values.Add($"{path}={text}");
                }

                break;
        }
    }

    /// <summary>Config entries and some other records encode themselves as a string of several msgpack values.</summary>
    private static void AddRaw(ReadOnlySpan<byte> raw, string path, List<string> values)
    {
        if (raw.IsEmpty)
        {
            return;
        }

        if ((raw[0] < 0x80 && path.Length > 0) || !IsSequence(raw))
        {
            values.Add($"{path}={Encoding.Latin1.GetString(raw)}");
            return;
        }

        var reader = new MsgPackReader(raw);
        for (var at = 0; !reader.IsAtEnd; at++)
        {
            Add(ref reader, $"{path}<{at}>", values);
        }
    }

    private static bool IsSequence(ReadOnlySpan<byte> raw)
    {
        var reader = new MsgPackReader(raw);
        try
        {
            while (!reader.IsAtEnd)
            {
                MsgPackDynamic.Read(ref reader);
            }

            return true;
        }
        catch (WireFormatException)
        {
            // These are plain bytes, such as a hash.
            return false;
        }
    }
}
