using Microsoft.Extensions.Logging;
using Praetor.Agent.Loops;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Agent.Checks;

/// <summary>Reads the health of the other nodes that alias checks name.</summary>
internal sealed partial class RemoteNodes(IServerLink link, string datacenter, ILogger<RemoteNodes> logger)
{
    // A service without checks does not wake the blocking query for the node's checks. It is found after this timeout.
    private static readonly GoDuration WaitMax = GoDuration.FromSeconds(60);

    /// <summary>Creates the watches for remote nodes.</summary>
    /// <param name="changed">Called when a node has changed. Must not block.</param>
    /// <param name="time">The clock for retries.</param>
    /// <param name="jitter">Randomizes the retry delays.</param>
    public QueryWatches<RemoteNode, NodeHealth> Watch(Action changed, TimeProvider time, Jitter jitter) =>
        new(FetchAsync, changed, (node, error) => LogFailed(logger, node.Name, error.Text), time, jitter);

    private async ValueTask<RpcResult<WatchResult<NodeHealth>>> FetchAsync(
        RemoteNode node,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var request = new NodeSpecificRequest
        {
            Datacenter = datacenter,
            Node = node.Name,
            Token = node.Token,
            AllowStale = true,
            MinQueryIndex = index,
            MaxQueryTime = WaitMax,
        };
        var checks = await link.CallAsync(HealthMethods.NodeChecks, request, cancellationToken);
        if (!checks.TryGet(out var found, out var error))
        {
            return error;
        }

        var services = await link.CallAsync(
            CatalogMethods.NodeServiceList,
            request with
            {
                MinQueryIndex = 0,
            },
            cancellationToken
        );
        if (!services.TryGet(out var list, out error))
        {
            return error;
        }

        var health = new NodeHealth(
            found.HealthChecks ?? [],
            (list.NodeServices?.Services ?? []).Select(static it => it.ID).ToHashSet(StringComparer.Ordinal),
            IsMissing: list.NodeServices?.Node is null
        );
        return new WatchResult<NodeHealth>(found.Index, health);
    }

    [LoggerMessage(LogLevel.Warning, "Alias check cannot read the health of a node: node={Node} error={Fault}")]
    private static partial void LogFailed(ILogger logger, string node, string fault);
}

/// <summary>Another node of the datacenter, as the owner of a token sees it.</summary>
internal readonly record struct RemoteNode(string Name, string Token)
{
    /// <summary>Ignores the case of the name. Otherwise each spelling would keep a copy of the node's checks.</summary>
    public bool Equals(RemoteNode other) => NameCase.Same(Name, other.Name) && Token == other.Token;

    public override int GetHashCode() => HashCode.Combine(NameCase.Lower(Name), Token);
}

/// <summary>The checks and services of a node in the catalog.</summary>
/// <param name="Checks">Its checks, and those of its services.</param>
/// <param name="ServiceIds">The IDs of its services.</param>
/// <param name="IsMissing">Whether the node does not exist, or the token may not read it.</param>
internal sealed record NodeHealth(
    IReadOnlyList<HealthCheck> Checks,
    IReadOnlySet<string> ServiceIds,
    bool IsMissing = false
);
