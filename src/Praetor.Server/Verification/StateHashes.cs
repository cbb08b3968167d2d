using System.Threading.Channels;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.Verification;

/// <summary>
/// Hashes the state of this server at the checkpoints that the log has, so that operators can compare servers: each
/// applies a checkpoint at the same index. Without checkpoints it costs nothing. <see cref="Take"/> is called by the
/// apply loop, <see cref="WaitAsync"/> from any thread.
/// </summary>
internal sealed class StateHashes
{
    // Operators request one checkpoint at a time. The newest hashes are kept for late requests.
    private const int KeptMax = 8;

    // Only the newest checkpoint is queued, because an old view keeps replaced records in memory.
    private readonly Channel<(ulong Index, StateView State)> _checkpoints = Channel.CreateBounded<(ulong, StateView)>(
        new BoundedChannelOptions(1) { SingleReader = true, FullMode = BoundedChannelFullMode.DropOldest }
    );

    // Guards the fields below.
    private readonly Lock _gate = new();
    private readonly SortedList<ulong, TableHashes> _hashes = [];
    private TaskCompletionSource _changed = NewSignal();

    /// <summary>Queues the state at an applied checkpoint for hashing.</summary>
    /// <param name="index">The checkpoint's log index.</param>
    /// <param name="state">The state at this index.</param>
    public void Take(ulong index, StateView state) => _checkpoints.Writer.TryWrite((index, state));

    public async Task RunAsync(CancellationToken stopping)
    {
        while (await _checkpoints.Reader.WaitToReadAsync(stopping))
        {
            if (_checkpoints.Reader.TryRead(out var checkpoint))
            {
                Publish(checkpoint.Index, checkpoint.State.HashTables());
            }
        }
    }

    /// <summary>The hash at a checkpoint, as soon as this server has applied and hashed it.</summary>
    /// <returns>Null if the server has the hash of a later checkpoint, but not of this checkpoint.</returns>
    public async ValueTask<TableHashes?> WaitAsync(ulong index, CancellationToken cancellationToken)
    {
        while (true)
        {
            Task changed;
            lock (_gate)
            {
                if (_hashes.TryGetValue(index, out var hash))
                {
                    return hash;
                }

                if (_hashes.Count > 0 && _hashes.Keys[^1] > index)
                {
                    return null;
                }

                changed = _changed.Task;
            }

            await changed.WaitAsync(cancellationToken);
        }
    }

    private void Publish(ulong index, TableHashes hash)
    {
        TaskCompletionSource changed;
        lock (_gate)
        {
            _hashes[index] = hash;
            if (_hashes.Count > KeptMax)
            {
                _hashes.RemoveAt(0);
            }

            (changed, _changed) = (_changed, NewSignal());
        }

        changed.SetResult();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
