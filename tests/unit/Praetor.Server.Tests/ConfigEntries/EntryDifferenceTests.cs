using Praetor.Model.ConfigEntries;
using Praetor.Model.Encoded;
using Praetor.Server.ConfigEntries;
using Xunit;

namespace Praetor.Server.Tests.ConfigEntries;

public sealed class EntryDifferenceTests
{
    private const string Kind = ConfigEntryKinds.ServiceDefaults;

    [Fact]
    public void Only_entries_that_differ_from_the_primary_datacenter_are_written()
    {
        var changes = EntryDifference.Between(
            [
                Entry("gone", 1),
                Entry("same", 2),
                Entry("changed", 3),
                new ConfigEntry("later-kind", EncodedRecord.Empty),
            ],
            [Entry("same", 2), Entry("changed", 4), Entry("new", 5)],
            [Kind]
        );

        Assert.Equal(
            [
                (ConfigEntryOp.Delete, "gone", 1),
                (ConfigEntryOp.Upsert, "changed", 4),
                (ConfigEntryOp.Upsert, "new", 5UL),
            ],
            changes.Select(change => (change.Op, change.Entry.Name, change.Entry.Content.Number("Hash"u8)))
        );
    }

    [Fact]
    public void An_entry_without_a_hash_is_compared_by_its_fields()
    {
        var local = Entry("a", 0).Content.WithIndexes(5, 6);
        Assert.Empty(EntryDifference.Between([new ConfigEntry(Kind, local)], [Entry("a", 0)], [Kind]));
        Assert.Single(
            EntryDifference.Between([new ConfigEntry(Kind, local.With("Protocol"u8, "tcp"))], [Entry("a", 0)], [Kind])
        );
    }

    /// <summary>
    /// Consul 1.16 servers in this datacenter would otherwise check the config entry as if its protocol were TCP.
    /// </summary>
    [Fact]
    public void Proxy_defaults_replicated_from_an_older_primary_get_their_Protocol_field_filled_in()
    {
        var config = EncodedRecord.Empty.With("protocol"u8, "http");
        var entry = new ConfigEntry(
            ConfigEntryKinds.ProxyDefaults,
            EncodedRecord.Empty.With("Name"u8, "global").WithEncoded("Config"u8, config.Encoded)
        );

        var change = Assert.Single(EntryDifference.Between([], [entry], [entry.Kind]));

        Assert.Equal("http", change.Entry.Content.Text("Protocol"u8));
    }

    private static ConfigEntry Entry(string name, ulong hash) =>
        new(Kind, EncodedRecord.Empty.With("Name"u8, name).With("Hash"u8, hash).WithIndexes(0, 0));
}
