using Praetor.Consensus.Log;
using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Tests.Captures;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>
/// Goal: the typed records of the mesh have every field that Consul 1.16.4 stores, with its type, and no other. Method:
/// each record of the captured logs is decoded, and encoded from the typed record alone; a field that the record lacks
/// would be missing then.
/// </summary>
public sealed class MeshRecordTests
{
    private static readonly string[] Logs = ["raft-log.jsonl", "raft-log-whole.jsonl", "raft-log-secondary.jsonl"];

    [Fact]
    public void Config_entries_captured_from_Consul_have_no_unknown_fields()
    {
        var store = new StateStore();
        var restore = store.BeginRestore();
        restore.Read(ConsulState.Captured);
        restore.Commit();
        var entries = Requests<ConfigEntryRequest>(MessageType.ConfigEntry)
            .Select(static request => request.Entry)
            .Concat(store.View().ConfigEntries(null).Value)
            .ToList();

        // The free edition of Consul rejects sameness groups, and 1.16 does not have the other kind.
        Assert.Equal(
            [ConfigEntryKinds.SamenessGroup, ConfigEntryKinds.FileSystemCertificate],
            ConfigEntryKinds.All.Except(entries.Select(static entry => entry.Kind))
        );
        Assert.All(
            entries,
            static entry =>
                AssertSame(entry.Content.Encoded, EntryRecords.Again[entry.Kind].Entry(entry).Content.Encoded)
        );
    }

    [Fact]
    public void Sources_of_intentions_have_no_unknown_field() =>
        AssertComplete(Requests<IntentionRequest>(MessageType.Intention).Select(static it => it.Mutation?.Value));

    [Fact]
    public void Federation_states_have_no_unknown_field() =>
        AssertComplete(Requests<FederationStateRequest>(MessageType.FederationState).Select(static it => it.State));

    [Fact]
    public void Records_of_the_CA_have_no_unknown_field_but_the_secrets_of_a_root()
    {
        var requests = Requests<CARequest>(MessageType.ConnectCA);
        AssertComplete(requests.Select(static it => it.Config));
        AssertComplete(requests.Select(static it => it.ProviderState));

        var roots = requests.SelectMany(static it => it.Roots ?? []).ToList();
        Assert.NotEmpty(roots);
        Assert.All(
            roots,
            static root =>
                AssertSame(
                    WireRecords.Encode(root),
                    EncodedRecord.From(root.Value).With("SigningCert"u8, "").With("SigningKey"u8, "").Encoded
                )
        );
    }

    /// <summary>The requests of a type in all logs. Each must encode to the bytes that it was read from.</summary>
    private static List<T> Requests<T>(MessageType type)
        where T : IWireRecord<T>
    {
        var requests = new List<T>();
        foreach (var row in Logs.SelectMany(ConsulLog.Rows).Where(static row => row.TryGetProperty("data", out _)))
        {
            var entry = ConsulLog.ReadEntry(row);
            if (entry is { Type: LogEntryType.Command, Extensions.IsEmpty: true } && entry.Data.Span[0] == (byte)type)
            {
                requests.Add(WireRecords.Decode<T>(entry.Data.Span[1..]));
                // A configuration entry stands in a raw string, in which Go writes maps in any order.
                if (type != MessageType.ConfigEntry)
                {
                    AssertSame(entry.Data.Span[1..], WireRecords.Encode(requests[^1]));
                }
            }
        }

        return requests;
    }

    private static void AssertComplete<T>(IEnumerable<StoredRecord<T>?> records)
        where T : class, IWireRecord<T>
    {
        var present = records.OfType<StoredRecord<T>>().ToList();
        Assert.NotEmpty(present);
        Assert.All(present, static record => AssertSame(WireRecords.Encode(record), WireRecords.Encode(record.Value)));
    }

    private static void AssertSame(ReadOnlySpan<byte> expected, ReadOnlySpan<byte> actual) =>
        Assert.Equal(RawMsgPack.Describe(expected), RawMsgPack.Describe(actual));
}
