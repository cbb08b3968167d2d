using System.Text;
using Praetor.Foundation;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Watches;

/// <summary>
/// Collects the keys and prefixes that a query reads, so that the caller can wait until the result may have changed.
/// Pass it to the query, await <see cref="Changed"/>, and then call <see cref="Dispose"/>.
/// </summary>
/// <remarks>
/// Watches are registered only when the caller waits, because most queries return at once. A set belongs to one state
/// view and one caller. Only its completion comes from another thread.
/// </remarks>
public sealed class WatchSet : IDisposable
{
    private readonly List<WatchedRange> _ranges = new(1);
    private StoreRoot? _seen;
    private WatchRegistry? _registry;
    private TaskCompletionSource? _changed;

    /// <summary>
    /// The registered watches, linked through <see cref="Watch.NextOfSet"/>. Guarded by the registry's lock.
    /// </summary>
    internal Watch? First { get; set; }

    /// <summary>
    /// Completes when a watched range changes or the whole store is replaced. A change between the query and this call
    /// counts too. Continuations run asynchronously.
    /// </summary>
    public Task Changed
    {
        get
        {
            if (_changed is null)
            {
                _changed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                if (_registry is not null && _seen is not null && !_registry.TryRegister(this, _ranges, _seen))
                {
                    _changed.SetResult();
                }

                // A waiter may wait for minutes, and must not keep an old version of the whole store alive.
                _seen = null;
            }

            return _changed.Task;
        }
    }

    /// <summary>
    /// True after a change, false if the wait was cancelled. In both cases <see cref="Changed"/> is complete
    /// afterwards.
    /// </summary>
    public async ValueTask<bool> WaitAsync(CancellationToken ended)
    {
        // Task.WaitAsync would continue on the thread pool, which the simulator does not control.
        var changed = Changed;
        await using (ended.UnsafeRegister(static watch => (watch as WatchSet)?.Complete(), this))
        {
            await changed;
        }

        return !ended.IsCancellationRequested;
    }

    /// <summary>
    /// For logs, once <see cref="Changed"/> is done: the table and the watched key or prefix that changed, such as
    /// <c>Kv config/*</c>.
    /// </summary>
    public string ChangedRange => Cause?.ToString() ?? "the whole store";

    /// <summary>
    /// Once <see cref="Changed"/> is done: whether a snapshot has replaced the whole store. Indexes may be lower than
    /// before then.
    /// </summary>
    public bool IsStoreReplaced => Cause is null;

    /// <summary>Unregisters all watches. <see cref="Changed"/> will not complete any more.</summary>
    public void Dispose()
    {
        _registry?.Unregister(this);
        _seen = null;
        _ranges.Clear();
    }

    /// <summary>Notes that the query depends on one key, whether it exists or not.</summary>
    internal void AddKey(StateView snapshot, int tree, ReadOnlySpan<byte> key) =>
        Add(snapshot, new WatchedRange(tree, IsPrefix: false, key.ToArray()));

    /// <summary>Notes that the query depends on all keys with the prefix, also those that do not exist yet.</summary>
    internal void AddPrefix(StateView snapshot, int tree, ReadOnlySpan<byte> prefix) =>
        Add(snapshot, new WatchedRange(tree, IsPrefix: true, prefix.ToArray()));

    /// <summary>Completes the task. Called by the registry, outside its lock.</summary>
    internal void Complete() => _changed?.TrySetResult();

    /// <summary>
    /// The watched key or prefix whose change completes the task; null if the whole store was replaced. Set by the
    /// registry before the completion.
    /// </summary>
    internal WatchedRange? Cause { get; set; }

    private void Add(StateView snapshot, WatchedRange range)
    {
        Invariant.Check(_changed is null, "A watch set collects before it is waited for.");
        Invariant.Check(_seen is null || _seen == snapshot.Root, "A watch set serves one snapshot.");
        _seen = snapshot.Root;
        _registry = snapshot.Watches;
        _ranges.Add(range);
    }
}

/// <summary>A key or prefix of one tree.</summary>
internal readonly record struct WatchedRange(int Tree, bool IsPrefix, byte[] Key)
{
    /// <summary>
    /// The tree's name and the key, whose parts a zero byte separates, as text. The key of a token is its secret, and
    /// is left out.
    /// </summary>
    public override string ToString() =>
        Tree == Schema.AclTokens.Tree
            ? Schema.GetTreeName(Tree)
            : $"{Schema.GetTreeName(Tree)} {Encoding.UTF8.GetString(Key).Replace('\0', '/')}{(IsPrefix ? "*" : "")}";
}
