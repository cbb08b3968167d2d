using Praetor.Foundation.Bytes;
using Praetor.Model.Kv;
using Praetor.State.Watches;
using Xunit;
using static Praetor.State.Tests.StateStoreTesting;

namespace Praetor.State.Tests.Kv;

public sealed class KvTests
{
    private readonly StateStoreTesting _state = new();

    /// <summary>Bug: the lists of the deleted keys needed about as much memory as the keys themselves.</summary>
    [Fact]
    public void Deleting_a_prefix_needs_a_small_part_of_the_memory_that_it_frees()
    {
        const int Count = 10_000;
        for (var n = 0; n < Count; n++)
        {
            _state.Set($"faulty/{n}");
        }

        using var transaction = _state.Store.Begin(Count + 1);
        var before = GC.GetAllocatedBytesForCurrentThread();
        transaction.KvDeleteTree("faulty/");
        var changes = transaction.ListChanges().Count();
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;

        Assert.Equal(Count, changes);
        Assert.InRange(allocated, 0, _state.Store.Bytes / 7);
    }

    [Fact]
    public void A_key_has_the_indexes_of_its_first_and_its_last_change()
    {
        _state.Set("a", "1");
        _state.Set("b");
        _state.Set("a", "2");
        var (index, entry) = _state.Now.KvGet(null, "a");
        Assert.Equal((3UL, 1UL, 3UL), (index, entry!.CreateIndex, entry.ModifyIndex));
    }

    [Fact]
    public void Writing_the_same_value_changes_nothing_and_wakes_no_query()
    {
        _state.Set("a");
        using var watch = new WatchSet();
        _state.Now.KvGet(watch, "a");
        Assert.False(watch.Changed.IsCompleted);
        _state.Set("a");
        Assert.Equal(1UL, _state.Now.KvGet(null, "a").Index);
        Assert.False(watch.Changed.IsCompleted);
    }

    [Fact]
    public void A_missing_key_has_the_index_of_the_table_and_wakes_only_when_it_appears()
    {
        _state.Set("a");
        using var watch = new WatchSet();
        var (index, entry) = _state.Now.KvGet(watch, "b");
        Assert.Equal((1UL, null), (index, entry));
        Assert.False(watch.Changed.IsCompleted);
        _state.Set("bb");
        _state.Set("a", "2");
        Assert.False(watch.Changed.IsCompleted);
        _state.Set("b");
        Assert.True(watch.Changed.IsCompletedSuccessfully);
    }

    [Fact]
    public void The_index_of_a_listing_counts_tombstones_until_they_are_reaped()
    {
        _state.Set("d/a");
        _state.Set("d/b");
        _state.Apply(transaction => transaction.KvDelete("d/a"));
        _state.Set("x");
        Assert.Equal(3UL, _state.Now.KvList(null, "d/").Index);
        _state.Apply(transaction => transaction.ReapTombstones(3));
        Assert.Equal(2UL, _state.Now.KvList(null, "d/").Index);
        Assert.Equal(4UL, _state.Now.KvList(null, "nothing").Index);
        Assert.Equal(4UL, _state.Now.KvList(null, "").Index);
    }

    [Fact]
    public void Reaping_leaves_younger_tombstones()
    {
        _state.Set("d/a");
        _state.Set("d/b");
        _state.Apply(transaction => transaction.KvDelete("d/a"));
        _state.Apply(transaction => transaction.KvDelete("d/b"));
        _state.Apply(transaction => transaction.ReapTombstones(3));
        Assert.Equal(4UL, _state.Now.KvList(null, "d/").Index);
    }

    [Fact]
    public void Deleting_a_tree_leaves_one_tombstone_on_its_prefix()
    {
        _state.Set("d/a");
        _state.Set("d/b/c");
        _state.Set("e");
        _state.Apply(transaction => transaction.KvDeleteTree("d/"));
        Assert.Empty(_state.Now.KvList(null, "d/").Value);
        Assert.Equal(4UL, _state.Now.KvList(null, "d/").Index);
        Assert.Equal("e", Assert.Single(_state.Now.KvList(null, "").Value).Key);
    }

    [Fact]
    public void Keys_are_cut_at_the_separator_once_each_and_in_order()
    {
        foreach (var key in new[] { "dirx", "dir/sub/c", "dir/a", "dir/sub/d/e", "dir/", "dir/b", "bin" })
        {
            _state.Set(key);
        }

        Assert.Equal(["dir/", "dir/a", "dir/b", "dir/sub/"], Names("dir/", "/"));
        Assert.Equal(["bin", "dir/", "dirx"], Names("", "/"));
        Assert.Equal(["dir/sub/c", "dir/sub/d/"], Names("dir/sub/", "/"));
        Assert.Equal(["di"], Names("d", "i"));
        Assert.Equal(["bin", "dir/", "dir/a", "dir/b", "dir/sub/c", "dir/sub/d/e", "dirx"], Names("", ""));
    }

    [Theory]
    [InlineData("a", 0, false)]
    [InlineData("a", 1, true)]
    [InlineData("a", 2, false)]
    [InlineData("new", 0, true)]
    [InlineData("new", 1, false)]
    public void Check_and_set_writes_only_if_the_index_matches(string key, ulong index, bool isDone)
    {
        _state.Set("a");
        Assert.Equal(
            WriteOutcome.If(isDone),
            _state.Apply(transaction => transaction.KvSetIfUnchanged(Entry(key, "w"), index))
        );
        Assert.Equal(isDone, _state.Now.KvGet(null, key).Value?.ModifyIndex == 2);
    }

    [Theory]
    [InlineData("a", 0, false)]
    [InlineData("a", 1, true)]
    [InlineData("a", 2, false)]
    [InlineData("none", 9, true)]
    public void Check_and_delete_removes_a_key_only_if_the_index_matches(string key, ulong index, bool isDone)
    {
        _state.Set("a");
        Assert.Equal(WriteOutcome.If(isDone), _state.Apply(transaction => transaction.KvDeleteIfUnchanged(key, index)));
        Assert.Equal(key == "a" && isDone, _state.Now.KvGet(null, "a").Value is null);
    }

    [Fact]
    public void Deleting_a_missing_key_moves_no_index()
    {
        _state.Set("a");
        _state.Apply(transaction => transaction.KvDelete("b"));
        _state.Apply(transaction => transaction.KvDeleteTree("b"));
        Assert.Equal(1UL, _state.Now.KvList(null, "").Index);
    }

    /// <summary>
    /// The list took the older tombstone's index, and a query that waited beyond it missed the deletion of the tree.
    /// </summary>
    [Theory]
    [InlineData("")]
    [InlineData("a")]
    [InlineData("a/")]
    [InlineData("a/b/")]
    [InlineData("a/b/y")]
    public void Tree_deletion_advances_the_list_index_despite_an_older_tombstone(string prefix)
    {
        _state.Set("a/b/x");
        _state.Set("a/b/y");
        _state.Apply(transaction => transaction.KvDelete("a/b/x"));
        var before = _state.Now.KvList(null, "a/b/").Index;

        _state.Apply(transaction => transaction.KvDeleteTree(prefix));

        Assert.Equal(_state.Index, _state.Now.KvList(null, "a/b/").Index);
        Assert.True(_state.Index > before);
    }

    [Fact]
    public void Keys_are_bytes_and_need_not_be_text()
    {
        var odd = ByteString.Copy([0xff, 0x00, 0xc3]);
        _state.Apply(transaction => _ = transaction.KvSet(new DirEntry { Key = odd }));
        _state.Apply(transaction => _ = transaction.KvSet(new DirEntry { Key = ByteString.Copy([0xff]) }));
        Assert.Equal([ByteString.Copy([0xff]), odd], _state.Now.KvListKeys(null, default, default).Value);
    }

    /// <summary>
    /// Bug: the tombstones were searched from their root for each byte of the prefix, which here is 20,000 million
    /// steps.
    /// </summary>
    [Fact]
    public void Tombstone_above_a_long_prefix_is_found_in_one_tree_walk()
    {
        var state = new StateStoreTesting();
        var prefix = new string('k', 20_000_000);
        foreach (
            var key in Enumerable.Range(1, 1000).Select(it => prefix[..it] + "b").Concat([prefix, "k", "kkk", "kkc"])
        )
        {
            state.Set(key);
            state.Apply(transaction => transaction.KvDelete(key));
        }

        Assert.Equal(state.Index - 2, state.Now.KvList(null, prefix).Index);
    }

    private IEnumerable<string> Names(string prefix, string separator) =>
        _state.Now.KvListKeys(null, prefix, separator).Value.Select(key => key.ToString());
}
