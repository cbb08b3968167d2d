using System.Text;
using Praetor.Cli.Journal;
using Praetor.Cli.Running;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Xunit;

namespace Praetor.Cli.Tests.Journal;

public sealed class PrefixChangesTests
{
    private static readonly GoTime Then = new(10, 0, GoTime.Utc);

    [Fact]
    public void Each_key_returns_to_its_value_before_its_first_later_change()
    {
        JournalEvent[] events =
        [
            Change(17, "a", null) with
            {
                Action = "purged-tree",
                HasValues = false,
            },
            Change(16, "same", "other"),
            Change(15, "new", null) with
            {
                HasValues = false,
            },
            Change(14, "gone", "kept"),
            Change(13, "a", "2"),
            Change(12, "same", "1"),
            Change(11, "a", "1"),
            Change(10, "a", "0"),
        ];

        Assert.Equal(
            ["cas a=1 at 13", "cas gone=kept at 0", "delete-cas new= at 15"],
            Plan([Entry("a", "3", 13), Entry("new", "x", 15), Entry("same", "1", 16), Entry("old", "x", 1)], events)
        );
    }

    [Fact]
    public void Change_after_a_jump_back_of_the_clock_is_undone_too() =>
        Assert.Equal(
            ["cas a=1 at 0", "cas b=1 at 0"],
            Plan([], [Change(12, "b", "1") with { Time = Then }, Change(11, "a", "1")])
        );

    [Fact]
    public void Missing_value_lock_expiry_and_invalid_key_prevent_the_restore()
    {
        var (entry, change) = (Entry("a", "2", 11), Change(11, "a", "1"));

        AssertRejected("earlier value", entry, change with { HasValues = false, Before = null });
        AssertRejected("locked", entry with { Session = "s" }, change);
        AssertRejected("expiry", entry with { ExpiresAt = Then }, change);
        AssertRejected("at that time", entry, change with { Before = new() { Temporary = true } });
        AssertRejected("UTF-8", entry, change with { Name = "a\ufffd" });

        static void AssertRejected(string reason, DirEntry entry, JournalEvent change) =>
            Assert.Contains(
                reason,
                Assert.Throws<CommandException>(() => Plan([entry], [change])).Message,
                StringComparison.Ordinal
            );
    }

    [Fact]
    public void Lock_that_has_not_changed_a_value_is_no_obstacle() =>
        Assert.Empty(
            Plan([Entry("a", "1", 11) with { Session = "s" }], [Change(11, "a", "1") with { Action = "locked" }])
        );

    private static List<string> Plan(DirEntry[] current, JournalEvent[] events) =>
        PrefixChanges
            .Plan(current, events, Then)
            .ConvertAll(static it => $"{it.Verb} {it.Key}={Encoding.UTF8.GetString(it.Value ?? [])} at {it.Index}");

    private static DirEntry Entry(string key, string value, ulong index) =>
        new()
        {
            Key = key,
            Value = Encoding.UTF8.GetBytes(value),
            ModifyIndex = index,
        };

    private static JournalEvent Change(int index, string key, string? before) =>
        new()
        {
            Index = (ulong)index,
            Time = new(index, 0, GoTime.Utc),
            Name = key,
            Action = before is null ? "created" : "updated",
            HasValues = true,
            Before = before is null ? null : new() { Value = Encoding.UTF8.GetBytes(before) },
        };
}
