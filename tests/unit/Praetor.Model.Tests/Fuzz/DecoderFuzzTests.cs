using System.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Json;
using Praetor.Model.Tests.Captures;
using Praetor.Model.Tests.Json;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Model.Tests.Fuzz;

/// <summary>
/// Every message of msgpack and every JSON body that has a record, broken. The first byte says which record is read, so
/// that the bytes of a failure say all.
/// </summary>
public sealed class DecoderFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(MsgPackReader))]
    [FuzzTarget(typeof(WireRecords))]
    public void Decoder_survives_broken_messages()
    {
        var messages = Messages().GroupBy(static it => it.Kind, StringComparer.Ordinal).ToList();
        DecoderFuzz.Run<WireFormatException>(
            [.. messages.SelectMany(static (kind, i) => kind.Select(it => (byte[])[(byte)i, .. it.Bytes]))],
            bytes =>
                messages[bytes.FirstOrDefault() % messages.Count].First().Again(bytes.AsSpan(Math.Min(1, bytes.Length)))
        );
    }

    [Fact]
    [FuzzTarget(typeof(GoJson))]
    [FuzzTarget(typeof(JsonRead))]
    public void Decoder_survives_broken_bodies()
    {
        var records = JsonRecords.All;
        DecoderFuzz.Run<JsonFormatException>(
            [.. Bodies().Select(it => (byte[])[(byte)records.IndexOfKey(it.Type), .. Encoding.UTF8.GetBytes(it.Text)])],
            bytes => records.Values[bytes.FirstOrDefault() % records.Count](bytes.AsSpan(Math.Min(1, bytes.Length)))
        );
    }

    private static IEnumerable<(string Kind, byte[] Bytes, Reencoding.Again Again)> Messages() =>
        [
            .. Capture.Log.Select(c => ($"log {c.Kind}", c.Bytes, Reencoding.OfLog[c.Kind])),
            .. Capture.Snapshot.Select(c => ($"snapshot {c.Kind}", c.Bytes, Reencoding.OfSnapshot[c.Kind])),
            .. Capture.Rpc.Select(c => ($"request {c.Kind}", c.Bytes, Reencoding.ForMethod(c.Kind).Request)),
            .. Capture
                .Rpc.Where(c => c.Reply is not null)
                .Select(c => ($"reply {c.Kind}", c.Reply!, Reencoding.ForMethod(c.Kind).Reply)),
        ];

    private static IEnumerable<(string Type, string Text)> Bodies()
    {
        var responses = RecordedJson
            .Rows("json-answers.jsonl")
            .Select(static row => (row.GetProperty("type").GetString()!, row.GetProperty("json").GetRawText()));
        var requests = RecordedJson
            .Rows("json-requests.jsonl")
            .Select(static row => (row.GetProperty("type").GetString()!, row.GetProperty("body").GetString()!));
        return responses.Concat(requests);
    }
}
