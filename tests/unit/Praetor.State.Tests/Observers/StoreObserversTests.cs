using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.State.Tables;
using Xunit;

namespace Praetor.State.Tests.Observers;

public sealed class StoreObserversTests
{
    private readonly StateStoreTesting _state = new();
    private readonly Recorder<CheckServiceNode> _instances = new(static instance => instance.Service!.ID);
    private readonly Recorder<DirEntry> _keys = new(static entry => entry.Key.ToString());

    public StoreObserversTests()
    {
        _state.Store.ObserveInstances(_instances);
        _state.Store.Observe(Schema.Kv, _keys);
    }

    [Fact]
    public void Each_observer_gets_the_changes_of_its_own_table()
    {
        _state.Register("n", "web");
        _state.Set("a");
        _state.Set("a", "other");

        Assert.Equal(["1: >web"], _instances.Seen);
        Assert.Equal(["2: >a", "3: a>a"], _keys.Seen);
    }

    [Fact]
    public void Staged_entries_of_an_observed_table_are_reported_one_by_one()
    {
        foreach (var (index, key) in new[] { (1ul, "a"), (2ul, "b") })
        {
            using var transaction = _state.Store.Begin(index);
            transaction.KvSet(StateStoreTesting.Entry(key));
            transaction.Stage();
        }

        _state.Store.Publish();

        Assert.Equal(["1: >a", "2: >b"], _keys.Seen);
    }

    [Fact]
    public void Observer_that_has_paused_gets_no_change_and_the_other_continues()
    {
        _instances.IsObserving = false;
        _state.Register("n", "web");
        _state.Set("a");

        Assert.Empty(_instances.Seen);
        Assert.Equal(["2: >a"], _keys.Seen);
    }

    private sealed class Recorder<T>(Func<T, string> nameOf) : IRecordObserver<T>
        where T : class
    {
        public List<string> Seen { get; } = [];

        public bool IsObserving { get; set; } = true;

        public void Changed(
            ulong index,
            StateVersion version,
            IReadOnlyList<RecordWrite<T>> changes,
            StateChange? whole
        ) => Seen.AddRange(changes.Select(change => $"{index}: {GetName(change.Before)}>{GetName(change.After)}"));

        public void Replaced() => Seen.Add("replaced");

        private string GetName(T? record) => record is null ? "" : nameOf(record);
    }
}
