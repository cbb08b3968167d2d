using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Mesh;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Journal;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Journal;

/// <summary>How events leave a server's journal for the audit log and for a new server, and which settings are events.</summary>
public sealed class JournalTransferTests
{
    private readonly List<string> _lines = [];
    private readonly JournalExport _export;
    private int _room = int.MaxValue;

    public JournalTransferTests() =>
        _export = new(
            new JournalSink(
                () => _lines.Count < _room,
                it => _lines.Add($"{it.Kind} {it.Index}{(it.After is null ? "" : " with a value")}"),
                count => _lines.Add($"dropped {count}"),
                index => _lines.Add($"gap {index}")
            )
        );

    [Fact]
    public void Export_has_each_event_once_in_the_order_of_the_log_and_waits_for_a_full_sink()
    {
        var core = Create();
        Add(core, 1, JournalKinds.Policy);
        Add(core, 2);
        Add(core, 3, JournalKinds.Token);

        _room = 2;
        Assert.False(_export.TryExport(core.ViewAt(3)));
        _room = 10;
        Assert.True(_export.TryExport(core.ViewAt(3)));
        Assert.True(_export.TryExport(core.ViewAt(3)));

        Assert.Equal(["policy 1", "key 2", "token 3"], _lines);
    }

    [Fact]
    public void Export_counts_exactly_the_events_that_a_flood_has_dropped()
    {
        var core = Create(bytesMax: 16 << 10);
        Add(core, 1);
        var early = core.ViewAt(1);
        Enumerable.Range(2, 999).ToList().ForEach(index => Add(core, index));

        _export.TryExport(early);
        _export.TryExport(core.ViewAt(1000));

        var dropped = _lines.Where(static it => it.StartsWith("dropped", StringComparison.Ordinal)).ToList();
        Assert.NotEmpty(dropped);
        Assert.Equal(1000, dropped.Sum(static it => int.Parse(it[8..], provider: null)) + _lines.Count - dropped.Count);
        Assert.Equal("key 1000", _lines[^1]);
    }

    [Fact]
    public void Export_reports_a_snapshot_and_repeats_no_copied_event()
    {
        var (source, core) = (Create(), Create());
        Add(source, 5);
        Add(core, 1);
        core.Load(SavedJournal.Empty, 9, hasGap: true);
        Add(core, 10);
        core.FillGap(9, Copy(source, 9), new StateStore().View());

        _export.TryExport(core.ViewAt(10));

        Assert.Equal(["gap 9", "dropped 1", "key 10"], _lines);
    }

    [Fact]
    public void Copy_has_the_events_up_to_the_snapshot_without_KV_values()
    {
        var (source, core) = (Create(), Create());
        Add(source, 1, JournalKinds.Policy);
        Enumerable.Range(2, 9999).ToList().ForEach(index => Add(source, index));
        core.Load(SavedJournal.Empty, 9999, hasGap: true);
        Add(core, 10_000);

        core.FillGap(9999, Copy(source, 9999), new StateStore().View());

        var view = core.ViewAt(10_000);
        var keys = view.Queues[(int)EventGroup.KeysWithValues];
        Assert.Equal(Enumerable.Range(2, 9999), keys.Events.Select(static it => (int)(it?.Index ?? 0)));
        Assert.Equal(
            10_000UL,
            Assert.Single(keys.Events, static it => it is { HasValues: true } or { After: not null })?.Index
        );
        Assert.NotNull(Assert.Single(view.Queues[(int)EventGroup.Acl].Events)?.After);
        Assert.Equal((1, false), (keys.KnownSince.Seconds, view.AwaitsCopy));
    }

    [Fact]
    public void Copy_completes_the_subject_of_a_login_that_has_ended_after_the_snapshot()
    {
        var (source, core) = (Create(), Create());
        var write = new JournalEvent
        {
            Index = 10,
            Kind = JournalKinds.Key,
            AccessorID = "a",
            AuthMethod = "ci",
        };
        Add(source, 1);
        source.Add(write with { Subject = "job" });
        core.Load(SavedJournal.Empty, 9, hasGap: true);
        core.Add(write);

        core.FillGap(9, Copy(source, 9), new StateStore().View());

        Assert.Equal("job", Assert.Single(core.ViewAt(10).Queues[(int)EventGroup.Keys].Events)?.Subject);
        Assert.Empty(core.Subjects);
    }

    [Fact]
    public void Copy_never_hides_a_gap()
    {
        var (source, core) = (Create(), Create(bytesMax: 16 << 10));
        Add(source, 1);
        core.Load(SavedJournal.Empty, 9, hasGap: true);
        Enumerable.Range(10, 1000).ToList().ForEach(index => Add(core, index));
        var before = core.ViewAt(0).Queues[(int)EventGroup.KeysWithValues];

        core.FillGap(8, Copy(source, 8), new StateStore().View());
        Assert.True(core.ViewAt(0).AwaitsCopy);
        core.FillGap(9, Copy(source, 9), new StateStore().View());

        Assert.Equal(before, core.ViewAt(0).Queues[(int)EventGroup.KeysWithValues]);
    }

    [Fact]
    public void Server_sends_no_history_before_it_has_the_snapshot_and_its_own_copy()
    {
        var core = Create();
        var request = new JournalCopyRequest { SnapshotIndex = 9 };
        Assert.Equal(RpcErrorCode.NotReady, JournalPages.Read(core.ViewAt(8), request).Error?.Code);
        Assert.Equal(RpcErrorCode.Invalid, JournalPages.Read(core.ViewAt(9), request with { Queue = 6 }).Error?.Code);

        core.Load(SavedJournal.Empty, 5, hasGap: true);
        Assert.Equal(RpcErrorCode.NotReady, JournalPages.Read(core.ViewAt(9), request).Error?.Code);
    }

    [Theory]
    [InlineData("praetor-backup-plan", "backup-plan")]
    [InlineData("praetor-backup-encryption", "backup-encryption")]
    [InlineData("praetor-recovery-key", "recovery-key")]
    [InlineData("praetor-recovery-key/next", "recovery-key/next")]
    [InlineData("praetor-external-checks", "external-checks")]
    [InlineData("praetor-last-backup", null)]
    [InlineData("praetor-revoked/a", null)]
    [InlineData("server-management-token", null)]
    public void Only_listed_settings_become_events(string key, string? name)
    {
        var entry = new SystemMetadataEntry { Key = key, Value = "new" };
        var kept = new KeptKeys(JournalPrefixes.Empty);

        var changed = ChangeEvents.FromChange(new(entry with { Value = "old" }, entry, ""), kept);

        Assert.Equal((name, name is null ? null : "new"), (changed?.Name.ToString(), changed?.Detail));
        Assert.Null(ChangeEvents.FromChange(new(entry, entry, ""), kept));
    }

    [Fact]
    public void Root_certificate_is_an_event_only_if_its_role_changes()
    {
        var root = new CARoot { ID = "ab", Active = true };
        var change = new RecordChange(root, root, "");

        Assert.Null(SettingEvents.FromRoot(change, root, root));
        Assert.Equal("ab is not active", SettingEvents.FromRoot(change, root, root with { Active = false })?.Detail);
    }

    private static JournalCore Create(int bytesMax = 16 << 20) =>
        new(new(bytesMax, TimeSpan.FromDays(1), JournalPrefixes.Empty));

    private static void Add(JournalCore core, int index, string kind = JournalKinds.Key)
    {
        var time = new GoTime(index, 0, GoTime.Utc);
        core.Advance(time);
        core.Add(
            new()
            {
                Index = (ulong)index,
                Time = time,
                Kind = kind,
                HasValues = true,
                After = new() { Value = [1] },
            }
        );
    }

    private static SavedJournal Copy(JournalCore source, ulong index)
    {
        var view = source.ViewAt(20_000);
        var first = new JournalCopyRequest { SnapshotIndex = index };
        return new()
        {
            Queues =
            [
                .. Enumerable.Range(0, EventGroups.Count).Select(queue => ReadFrom(first with { Queue = queue })),
            ],
            Subjects = JournalPages.Read(view, first).Value.Subjects,
        };

        SavedEvents ReadFrom(JournalCopyRequest request)
        {
            var reply = JournalPages.Read(view, request).Value;
            if (reply is not { HasOlder: true, Page.Events: [var oldest, ..] events })
            {
                return reply.Page;
            }

            var older = ReadFrom(request with { BeforeIndex = oldest.Index, BeforePart = oldest.Part });
            return older with { Events = [.. older.Events ?? [], .. events] };
        }
    }
}
