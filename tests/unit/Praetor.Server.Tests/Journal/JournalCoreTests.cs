using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;
using Praetor.Model.Journal;
using Praetor.Server.Journal;
using Praetor.State;
using Xunit;

namespace Praetor.Server.Tests.Journal;

public sealed class JournalCoreTests
{
    private const int BytesMax = 64 * 1024;

    private readonly JournalCore _core = new(new(BytesMax, TimeSpan.FromSeconds(10_000), JournalPrefixes.Empty));

    [Fact]
    public void Flood_of_KV_events_stays_within_the_size_limit_and_evicts_only_KV_events()
    {
        Add(1, JournalKinds.Policy);
        Enumerable.Range(2, 5000).ToList().ForEach(second => Add(second, JournalKinds.Key));

        var (keys, acl) = (GetQueue(EventGroup.Keys), GetQueue(EventGroup.Acl));
        Assert.InRange(
            keys.Events.Concat(acl.Events).OfType<JournalEvent>().Sum(EventQueue.EstimateBytes),
            BytesMax - 512,
            BytesMax
        );
        Assert.Equal(keys.Events[0]?.Time.Seconds - 1, keys.KnownSince.Seconds);
        Assert.Equal(5001, keys.Events[^1]?.Time.Seconds);
        Assert.Equal((1, 1), (acl.Events.Count, acl.KnownSince.Seconds));
    }

    [Fact]
    public void Old_events_are_dropped()
    {
        Add(1, JournalKinds.Policy);
        Add(2, JournalKinds.Policy);
        Add(10_002, JournalKinds.Key);

        Assert.Equal(2, Assert.Single(GetQueue(EventGroup.Acl).Events)?.Time.Seconds);
    }

    /// <summary>Bug: one entry from a leader whose clock was 40 days ahead erased all events.</summary>
    [Fact]
    public void Jump_of_the_clock_drops_no_recent_event()
    {
        var core = new JournalCore(new(BytesMax, TimeSpan.FromDays(30), JournalPrefixes.Empty));
        var start = DateTimeOffset.UnixEpoch.AddYears(50);
        core.Add(new() { Kind = JournalKinds.Policy, Time = GoTime.From(start) });
        for (var hour = 0; hour < 16 * 24; hour++)
        {
            core.Advance(GoTime.From(start.AddDays(40).AddHours(hour)));
            Assert.True(hour > 14 * 24 || core.ViewAt(0).Queues[(int)EventGroup.Acl].Events.Count == 1);
        }

        Assert.Empty(core.ViewAt(0).Queues[(int)EventGroup.Acl].Events.ToArray());
    }

    /// <summary>Bug: one key with a name of 17 MiB displaced the events of all keys.</summary>
    [Fact]
    public void Event_with_a_long_name_evicts_no_other_events()
    {
        Add(1, JournalKinds.Key);
        _core.Add(new() { Kind = JournalKinds.Key, Name = new string('a', BytesMax) });

        Assert.Equal(2, GetQueue(EventGroup.Keys).Events.Count);
    }

    [Fact]
    public void Value_that_would_evict_many_events_is_not_stored()
    {
        _core.Add(
            new()
            {
                Kind = JournalKinds.Key,
                HasValues = true,
                After = new() { Value = new byte[BytesMax / 2] },
            }
        );

        Assert.True(GetQueue(EventGroup.KeysWithValues).Events is [{ HasValues: false, After: null }]);
    }

    [Fact]
    public void Events_hold_no_secrets()
    {
        object[] records =
        [
            new AclToken { SecretID = "hunter2" },
            new AclAuthMethod { Config = new SortedList<string, object?> { ["OIDCClientSecret"] = "hunter2" } },
            ConfigEntry.Create(ConfigEntryKinds.InlineCertificate, new InlineCertificate { PrivateKey = "hunter2" }),
            new Model.Kv.DirEntry
            {
                Key = "a",
                Value = [.. "hunter2"u8],
                Session = "hunter2",
            },
        ];

        Assert.All(
            records.SelectMany(static it => (RecordChange[])[new(null, it, ""), new(it, null, "")]),
            change =>
                Assert.Equal(
                    -1,
                    WireRecords
                        .Encode(Assert.IsType<JournalEvent>(ChangeEvents.FromChange(change, _core.Kept)))
                        .AsSpan()
                        .IndexOf("hunter2"u8)
                )
        );
    }

    private EventQueueView GetQueue(EventGroup group) => _core.ViewAt(0).Queues[(int)group];

    private void Add(int second, string kind)
    {
        var time = new GoTime(second, 0, GoTime.Utc);
        _core.Advance(time);
        _core.Add(new() { Kind = kind, Time = time });
    }
}
