using Microsoft.Extensions.Logging;
using Praetor.Agent.Caching;
using Praetor.Agent.Local;
using Praetor.Agent.Loops;
using Praetor.Foundation.Loops;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Agent.Leaves;

/// <summary>
/// Requests a leaf certificate when a sidecar is registered, with the registration's token, and renews it, as Consul
/// does. It also keeps the CA roots in the agent's cache. A proxy that starts while the servers are down therefore
/// still gets its certificates.
/// </summary>
internal sealed partial class SidecarLeaves(
    LocalState local,
    LeafCache leaves,
    AgentCache cache,
    string datacenter,
    Func<ServiceEntry, string> tokenOf,
    TimeProvider time,
    Jitter jitter,
    ILogger<SidecarLeaves> logger
)
{
    /// <summary>Watches the leaf certificate of each sidecar's service until the agent stops.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var wake = new WakeSignal(time);
        var watches = new QueryWatches<Sidecar, IssuedCert>(
            FetchAsync,
            wake.Raise,
            (sidecar, error) => LogFailed(logger, sidecar.Service, error.Text),
            time,
            jitter
        );
        // Failures are not logged here, because the watches for the leaf certificates fail too, and log the error.
        var roots = new QueryWatches<string, IndexedCARoots>(
            FetchRootsAsync,
            wake.Raise,
            static (_, _) => { },
            time,
            jitter
        );
        var leafUsers = new WatchUsers<Sidecar, IssuedCert>(watches);
        var rootUsers = new WatchUsers<string, IndexedCARoots>(roots);
        var onChanged = local.WakeForProxies(wake);
        local.Changed += onChanged;
        try
        {
            for (ChangeTrail? seen = null; ; await wake.WaitAsync(TimeSpan.MaxValue, stopping))
            {
                var view = local.View;
                var ids =
                    view.ProxyChanges.ListSince(seen)
                    ?? new([.. view.ProxyIds, .. leafUsers.Ids], StringComparer.Ordinal);
                seen = view.ProxyChanges;
                leafUsers.Update(ids, id => FindSidecar(view, id), stopping);
                rootUsers.Update(ids, id => leafUsers.FindKey(id)?.Token, stopping);
            }
        }
        finally
        {
            local.Changed -= onChanged;
            await watches.StopAsync();
            await roots.StopAsync();
        }
    }

    private Sidecar? FindSidecar(LocalView view, string id) =>
        view.Service(id) is { RegisteredProxy.DestinationServiceName: { Length: > 0 } service } entry
            ? new(service, tokenOf(entry))
            : null;

    private async ValueTask<RpcResult<WatchResult<IssuedCert>>> FetchAsync(
        Sidecar sidecar,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var query = new LeafQuery
        {
            Service = sidecar.Service,
            Token = sidecar.Token,
            Index = index,
        };
        return (await leaves.ReadAsync(query, cancellationToken)).Result.TryGet(out var leaf, out var error)
            ? new WatchResult<IssuedCert>(leaf.ModifyIndex, leaf)
            : error;
    }

    private async ValueTask<RpcResult<WatchResult<IndexedCARoots>>> FetchRootsAsync(
        string token,
        ulong index,
        CancellationToken cancellationToken
    )
    {
        var request = new DCSpecificRequest
        {
            Datacenter = datacenter,
            Token = token,
            MinQueryIndex = index,
        };
        return (await cache.ReadAsync(CAMethods.Roots, request, cancellationToken)).Result.TryGet(
            out var roots,
            out var error
        )
            ? new WatchResult<IndexedCARoots>(roots.Index, roots)
            : error;
    }

    // Not a warning: the proxy gets the same error when it asks.
    [LoggerMessage(
        LogLevel.Debug,
        "could not get the leaf certificate of a sidecar, will retry: service={Service} error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string service, string error);

    private sealed record Sidecar(string Service, string Token);
}
