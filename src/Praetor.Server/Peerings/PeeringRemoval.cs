using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.Model.Protos;
using Praetor.Model.Rpc;
using Praetor.Model.Transactions;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.Server.PeerStreams;
using Praetor.ServerCalls;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Peerings;

/// <summary>
/// The leader task that cleans up inactive peerings. It removes the imported nodes, then the trust bundle, and then the
/// peering itself if this cluster deleted it. Each round proposes one log entry. The task keeps no state between
/// rounds, so a new leader can continue at any point.
/// </summary>
internal sealed partial class PeeringRemoval(
    StateStore store,
    Proposals proposals,
    StreamStatuses streams,
    TimeProvider time,
    ILogger<PeeringRemoval> logger
)
{
    // With these limits, one log entry takes a few milliseconds to apply.
    private const int NodesPerEntry = 128;
    private const int InstancesPerEntry = 2048;

    private static readonly Backoff Retries = new(TimeSpan.FromMilliseconds(50), TimeSpan.FromSeconds(5));

    private static readonly RpcError StreamIsOpen = new(
        RpcErrorCode.Unavailable,
        "the peering stream has not closed yet"
    );

    private readonly RateLimitedLog _failures = new(time, TimeSpan.FromMinutes(1));

    // As in Consul, the rate of log entries is limited so that removing a large peer does not starve other writes. A round
    // that only waits costs nothing, because clients read a peering right after they have deleted it.
    private readonly TokenBucket _writes = new(perSecond: 10, burst: 10, time);

    // Serves as the query index, because QueryFollower pauses for a second if the index does not change.
    private ulong _rounds;

    public void AddTo(LeaderTasks tasks)
    {
        var follower = new QueryFollower(Retries, jitter: null, time);
        tasks.Add("peering-removal", term => follower.RunAsync((_, ended) => RoundAsync(ended), term));
    }

    private async ValueTask<RpcResult<ulong>> RoundAsync(CancellationToken term)
    {
        using var watch = new WatchSet();
        var view = store.View();
        var left = view.Peerings(watch).Value.Where(it => !it.IsActive && HasRemains(view, watch, it)).ToList();
        if (left.Count == 0)
        {
            await watch.WaitAsync(term);
            return ++_rounds;
        }

        // A stream that is still open may have a registration in flight, which would come after the removal.
        if (left.Find(it => !streams.IsConnected(it.Id)) is not { } peering)
        {
            return StreamIsOpen;
        }

        if (_writes.TryReserve(TimeSpan.MaxValue) is { Ticks: > 0 } pause)
        {
            await Task.Delay(pause, time, term);
        }

        if (await RemoveNextAsync(peering, term) is not { } error)
        {
            return ++_rounds;
        }

        if (error.Kind != RpcErrorKind.LeaderUnavailable && _failures.IsDue(out _))
        {
            LogFailed(logger, peering.Name, error.Text);
        }

        return error;
    }

    private static bool HasRemains(StateView view, WatchSet watch, Peering peering) =>
        peering.DeletedAt is not null
        || view.TrustBundle(watch, peering.Name).Value is not null
        || view.Nodes(watch, peering.Name).Value.Count > 0;

    /// <summary>
    /// Removes the next part of a peering's data. It reads the state again, because the stream could import more data
    /// until it closed.
    /// </summary>
    private async ValueTask<RpcError?> RemoveNextAsync(Peering peering, CancellationToken term)
    {
        var (view, name) = (store.View(), peering.Name);

        // An empty peer name would select this cluster's own nodes.
        if (name.Length > 0 && view.Nodes(null, name).Value is { Count: > 0 } nodes)
        {
            var removal = new TxnRequest { Ops = [.. TakeFirstNodes(nodes, view).Select(BuildRemoval)] };
            return (await proposals.ProposeTxnAsync(removal, CommandAuthor.None, term)).Error;
        }

        if (view.TrustBundle(null, name).Value is not null)
        {
            var bundle = new PeeringTrustBundleDeleteRequest { Name = name };
            return (await proposals.ProposeMessageAsync(MessageType.PeeringTrustBundleDelete, bundle, term)).Error;
        }

        var record = new PeeringDeleteRequest { Name = name };
        return peering.DeletedAt is null
            ? null
            : (await proposals.ProposeMessageAsync(MessageType.PeeringDelete, record, term)).Error;
    }

    /// <summary>Returns the nodes that the next log entry removes, always at least one.</summary>
    private static IEnumerable<Node> TakeFirstNodes(IReadOnlyList<Node> nodes, StateView view)
    {
        var instances = 0;
        foreach (var node in nodes.Take(NodesPerEntry).TakeWhile(_ => instances < InstancesPerEntry))
        {
            instances += view.ServiceCountOn(node.Name, node.PeerName);
            yield return node;
        }
    }

    private static TxnOp BuildRemoval(Node node) =>
        new()
        {
            Node = new()
            {
                Verb = TxnVerb.Delete,
                Node = new() { Name = node.Name, PeerName = node.PeerName },
            },
        };

    [LoggerMessage(
        LogLevel.Warning,
        "could not remove what was imported from a deleted peering, will retry: peer={Peer} error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string peer, string error);
}
