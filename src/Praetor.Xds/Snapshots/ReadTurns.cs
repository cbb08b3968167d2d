using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Snapshots;

/// <summary>
/// Limits how many reads of one service's instances are under way. A resolver can make each caller read them for hundreds of targets at once, and
/// a reply is not counted while it arrives. Each service waits only behind itself. From any thread.
/// </summary>
internal sealed class ReadTurns(AskQuery ask)
{
    // A thousand callers get a service of another continent in 20 s.
    private const int ReadsPerServiceMax = 8;

    // Guards the field below.
    private readonly Lock _gate = new();
    private readonly Dictionary<(string Service, string Datacenter), (AsyncSlots Turns, int Reads)> _services = [];

    /// <summary>An <see cref="AskQuery"/>. A query that waits for a change needs no turn, nor does one that tokens share.</summary>
    public ValueTask<RpcResult<Answer>> AskAsync(
        FactNode node,
        Scope asker,
        ulong index,
        CancellationToken cancellationToken
    ) =>
        index == 0 && node is { IsShared: false, Fact: MeshInstancesQuery query }
            ? ReadAsync((NameCase.Lower(query.Service), query.Datacenter), node, asker, cancellationToken)
            : ask(node, asker, index, cancellationToken);

    private async ValueTask<RpcResult<Answer>> ReadAsync(
        (string, string) service,
        FactNode node,
        Scope asker,
        CancellationToken cancellationToken
    )
    {
        var turns = Count(service, 1);
        try
        {
            await turns.AcquireAsync(cancellationToken);
            try
            {
                return await ask(node, asker, index: 0, cancellationToken);
            }
            finally
            {
                turns.Release();
            }
        }
        finally
        {
            Count(service, -1);
        }
    }

    private AsyncSlots Count((string, string) service, int change)
    {
        lock (_gate)
        {
            var (turns, reads) = _services.Remove(service, out var known) ? known : (new(ReadsPerServiceMax), 0);
            if (reads + change > 0)
            {
                _services[service] = (turns, reads + change);
            }

            return turns;
        }
    }
}
