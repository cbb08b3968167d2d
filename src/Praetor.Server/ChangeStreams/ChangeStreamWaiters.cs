using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Kv;
using Praetor.State;

namespace Praetor.Server.ChangeStreams;

/// <summary>
/// The change streams that wait for a write, by service and by KV prefix. Guarded by the lock of
/// <see cref="ChangeStreamHistory"/>, except for <see cref="WakeTaken"/>.
/// </summary>
internal sealed class ChangeStreamWaiters
{
    private readonly Dictionary<WaitKey, HashSet<ChangeStreamWaiter>> _waiting = [];

    // The number of keys for each length of a KV prefix.
    private readonly Dictionary<int, int> _prefixLengths = [];

    // Only the apply loop uses this list.
    private readonly List<ChangeStreamWaiter> _taken = [];

    public void Add(ChangeStreamWaiter waiter)
    {
        if (!_waiting.TryGetValue(waiter.Key, out var waiters))
        {
            _waiting[waiter.Key] = waiters = [];
            if (waiter.Key.Prefix is { Length: var length })
            {
                _prefixLengths[length] = _prefixLengths.GetValueOrDefault(length) + 1;
            }
        }

        waiters.Add(waiter);
    }

    /// <summary>Each waiter must be removed, even if a write has taken it.</summary>
    public void Remove(ChangeStreamWaiter waiter)
    {
        if (!_waiting.TryGetValue(waiter.Key, out var waiters))
        {
            return; // The same write has taken another waiter, which has removed the key.
        }

        waiters.Remove(waiter);
        if (waiters.Count == 0)
        {
            _waiting.Remove(waiter.Key);
            if (waiter.Key.Prefix is { Length: var length } && --_prefixLengths[length] == 0)
            {
                _prefixLengths.Remove(length);
            }
        }
    }

    /// <summary>Takes the waiters of the local services that the instances belong to, or have belonged to.</summary>
    public void Take(IReadOnlyList<RecordWrite<CheckServiceNode>> writes, ulong unchangedUpTo)
    {
        foreach (var (before, after) in writes)
        {
            foreach (var service in (ReadOnlySpan<NodeService?>)[before?.Service, after?.Service])
            {
                if (service is { PeerName: "" })
                {
                    Take(WaitKey.ForService(service.Service), unchangedUpTo);
                }
            }
        }
    }

    /// <summary>Takes the waiters of all prefixes of the written keys, which must be sorted.</summary>
    public void Take(IReadOnlyList<RecordWrite<DirEntry>> writes, ulong unchangedUpTo)
    {
        ByteString? previous = null;
        foreach (var (before, after) in writes)
        {
            var key = (after ?? before)!.Key; // A write has at least one of its records.

            // The prefixes that this key shares with the previous key have been looked up already.
            var shared = previous is { } known ? key.Span.CommonPrefixLength(known.Span) : -1;
            previous = key;
            foreach (var length in _prefixLengths.Keys)
            {
                if (length > shared && length <= key.Length)
                {
                    Take(WaitKey.ForPrefix(key.Span[..length]), unchangedUpTo);
                }
            }
        }
    }

    /// <summary>Takes all waiters, because the history was lost.</summary>
    public void TakeAll()
    {
        foreach (var key in _waiting.Keys)
        {
            Take(key, unchangedUpTo: 0);
        }
    }

    /// <summary>The apply loop calls this after it has released the lock, which the waiters need first.</summary>
    public void WakeTaken()
    {
        _taken.ForEach(static waiter => waiter.Signal.TrySetResult());
        _taken.Clear();
    }

    private void Take(WaitKey key, ulong unchangedUpTo)
    {
        if (_waiting.TryGetValue(key, out var waiters))
        {
            foreach (var waiter in waiters)
            {
                waiter.UnchangedUpTo = unchangedUpTo;
                _taken.Add(waiter);
            }

            waiters.Clear();
        }
    }
}

/// <summary>One change stream that waits for a write.</summary>
internal sealed class ChangeStreamWaiter(WaitKey key)
{
    public WaitKey Key => key;

    public TaskCompletionSource Signal { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>The index before the first change. It is null until a change, and 0 if the history was lost.</summary>
    public ulong? UnchangedUpTo { get; set; }
}

/// <summary>What a change stream waits for: a KV prefix, or else a service, whose name is in lower case.</summary>
internal readonly record struct WaitKey(ByteString? Prefix, string Service)
{
    // Longer prefixes share a key, so that a write needs at most this many lookups.
    private const int PrefixLengthMax = 128;

    public static WaitKey ForPrefix(ReadOnlySpan<byte> prefix) =>
        new(ByteString.Copy(prefix[..Math.Min(prefix.Length, PrefixLengthMax)]), Service: "");

    public static WaitKey ForService(string service) => new(Prefix: null, NameCase.Lower(service));
}
