using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// Limits how many reads of one service's instances are under way. A resolver can make each caller read them for hundreds of targets at once, and
/// a reply is not counted while it arrives. From any thread.
/// </summary>
internal sealed class ReadTurns(AskQuery ask)
{
    // A thousand callers get a service of another continent in 20 s.
    private const int ReadsPerServiceMax = 8;

    // Any resolver can name a service. A token with one read then waits behind so many of each other token, not behind all.
    private const int ReadsPerTokenMax = 2;

    // Guards the field below.
    private readonly Lock _gate = new();
    private readonly Dictionary<QueueKey, (AsyncSlots Turns, int Reads)> _queues = [];

    /// <summary>An <see cref="AskQuery"/>. A query that waits for a change needs no turn, nor does one that tokens share.</summary>
    public ValueTask<RpcResult<Answer>> AskAsync(
        FactNode node,
        Scope asker,
        ulong index,
        CancellationToken cancellationToken
    ) =>
        index == 0 && node is { IsShared: false, Fact: MeshInstancesQuery query }
            ? ReadAsync(new(NameCase.Lower(query.Service), query.Datacenter, asker), node, cancellationToken)
            : ask(node, asker, index, cancellationToken);

    /// <summary>Takes a turn among the reads of the token, and with it one among those of all tokens.</summary>
    private async ValueTask<RpcResult<Answer>> ReadAsync(
        QueueKey queue,
        FactNode node,
        CancellationToken cancellationToken
    )
    {
        var turns = Count(queue, 1);
        try
        {
            await turns.AcquireAsync(cancellationToken);
            try
            {
                return queue.Scope is null
                    ? await ask(node, node.Scope, index: 0, cancellationToken)
                    : await ReadAsync(queue with { Scope = null }, node, cancellationToken);
            }
            finally
            {
                turns.Release();
            }
        }
        finally
        {
            Count(queue, -1);
        }
    }

    private AsyncSlots Count(QueueKey queue, int change)
    {
        lock (_gate)
        {
            var (turns, reads) = _queues.Remove(queue, out var known)
                ? known
                : (new(queue.Scope is null ? ReadsPerServiceMax : ReadsPerTokenMax), 0);
            if (reads + change > 0)
            {
                _queues[queue] = (turns, reads + change);
            }

            return turns;
        }
    }

    private readonly record struct QueueKey(string Service, string Datacenter, Scope? Scope);
}
