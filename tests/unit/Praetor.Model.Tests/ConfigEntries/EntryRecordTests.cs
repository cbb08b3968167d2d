using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Routing;
using Praetor.Model.Json;
using Praetor.Model.Mesh;
using Praetor.Model.Tests.Captures;
using Praetor.Model.Tests.Json;
using Xunit;

namespace Praetor.Model.Tests.ConfigEntries;

/// <summary>
/// The records of the kinds beside Consul's JSON. <c>MeshRecordTests</c>, in the tests of the server, compares them
/// with its logs.
/// </summary>
public sealed class EntryRecordTests
{
    [Fact]
    public void Every_kind_has_a_record() =>
        Assert.Equal(ConfigEntryKinds.All.Order(StringComparer.Ordinal), EntryRecords.Again.Keys);

    [Fact]
    public void Recorded_responses_survive_a_round_trip_unchanged()
    {
        var responses = RecordedJson.Rows("json-entries.jsonl").Select(static row => row.GetProperty("json")).ToList();
        Assert.Equal(30, responses.Count);
        Assert.All(
            responses,
            static json =>
                Assert.Equal(
                    json.GetRawText(),
                    EntryRecords.Again[$"{json.GetProperty("Kind")}"].Json(json.GetRawText())
                )
        );
    }

    [Fact]
    public void Recorded_intentions_survive_a_round_trip_unchanged()
    {
        Assert.Equal(14, Capture.Intentions.Count);
        Assert.All(
            Capture.Intentions,
            static capture =>
                Assert.Equal(
                    RawMsgPack.Describe(capture.Bytes),
                    RawMsgPack.Describe(WireRecords.Encode(WireRecords.Decode<Intention>(capture.Bytes)))
                )
        );
    }

    [Fact]
    public void Weight_of_32_bits_is_shown_with_its_shortest_digits() =>
        Assert.Equal("""{"Weight":33.33}"""u8, GoJson.Encode(new ServiceSplit { Weight = 33.33f }, GoJson.Compact));

    [Fact]
    public void Config_entry_is_decoded_again_only_after_a_change()
    {
        var entry = ConfigEntry.Create(ConfigEntryKinds.ServiceRouter, new ServiceRouter { Name = "web" });
        Assert.Same(entry.As<ServiceRouter>(), entry.As<ServiceRouter>());
        Assert.Equal(4UL, entry.WithIndexes(3, 4).As<ServiceRouter>().ModifyIndex);
    }
}
