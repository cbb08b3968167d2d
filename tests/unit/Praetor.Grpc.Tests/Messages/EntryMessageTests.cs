using System.Text;
using System.Text.Json;
using Google.Protobuf;
using Praetor.Foundation.Hcl;
using Praetor.Grpc.Messages;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Subscriptions;
using Xunit;

namespace Praetor.Grpc.Tests.Messages;

/// <summary>
/// The events of a real Consul 1.16.4, each beside the entry that a client had written, with the status and the hash
/// that it then had.
/// </summary>
public sealed class EntryMessageTests
{
    [Fact]
    public void Entries_of_every_topic_are_written_as_Consul_writes_them()
    {
        var rows = File.ReadLines("Captures/entry-events.jsonl")
            .Select(static line => JsonElement.Parse(line))
            .ToList();
        Assert.Equal(14, rows.Count);
        Assert.All(
            rows,
            static row =>
            {
                var (written, index) = (row.GetProperty("written"), row.GetProperty("index").GetUInt64());
                var kind = ConfigEntryKinds.Get($"{written.GetProperty("Kind")}");
                var text = (ObjectNode)JsonTree.ReadFirst(Encoding.UTF8.GetBytes(written.GetRawText()));
                Assert.True(
                    ConfigEntryText.TryRead(
                        kind,
                        text with
                        {
                            Entries = [.. text.Entries.Where(static it => it.Key != "Hash")],
                        },
                        out var entry,
                        out var fault
                    ),
                    fault
                );
                var content = kind.Normalize(entry)
                    .Content.With("Hash"u8, written.GetProperty("Hash").GetUInt64())
                    .WithIndexes(row.GetProperty("created").GetUInt64(), index);
                var recorded = Convert.FromHexString($"{row.GetProperty("event")}");

                var ours = new EntriesChanged(index, [(new ConfigEntry(kind.Name, content), false)]).ToMessage();

                Assert.Equal(Describe(recorded), Describe(ours.ToByteArray()));
                Assert.Equal(recorded, Protos.Event.Parser.ParseFrom(recorded).ToRecord()?.ToMessage().ToByteArray());
            }
        );
    }

    /// <summary>Consul puts an empty reference before those of each service, so its bytes are not compared.</summary>
    [Fact]
    public void Services_of_a_bound_gateway_become_a_map_of_lists()
    {
        var bound = new BoundApiGateway
        {
            Name = "g",
            Services = new SortedList<string, IReadOnlyList<EntryReference>?> { ["s"] = [new() { Name = "r" }] },
        };

        Assert.Equal(
            "11{3{1{73} 2{1{2{72} 4{}}}}} 1=8 2{67} 3{} 4{}",
            Describe(EntryMessage.GetBytes(ConfigEntry.Create(bound.Kind, bound)).ToByteArray())
        );
    }

    /// <summary>
    /// The fields of a message in sorted order, since writers choose theirs; the hexadecimal form of bytes that are no
    /// message.
    /// </summary>
    private static string Describe(byte[] bytes)
    {
        try
        {
            using var input = new CodedInputStream(bytes);
            var fields = new List<string>();
            while (input.ReadTag() is var tag and not 0)
            {
                switch (tag & 7)
                {
                    case 0:
                        fields.Add($"{tag >> 3}={input.ReadUInt64()}");
                        break;
                    case 2:
                        fields.Add($"{tag >> 3}{{{Describe(input.ReadBytes().ToByteArray())}}}");
                        break;
                    default:
                        return Convert.ToHexString(bytes);
                }
            }

            return string.Join(' ', fields.Order(StringComparer.Ordinal));
        }
        catch (InvalidProtocolBufferException)
        {
            return Convert.ToHexString(bytes);
        }
    }
}
