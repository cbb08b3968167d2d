using System.Runtime.CompilerServices;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.State;
using Praetor.State.Watches;

namespace Praetor.Server.Dataplanes;

/// <summary>
/// Handles the dataplane calls that are not in the server's method table. Each call passes the rate limiter, waits
/// until the server has a state, and has its token checked.
/// </summary>
internal sealed class DataplaneCalls(
    StateStore store,
    ReadyServers servers,
    TokenResolver tokens,
    RequestLimiter limiter,
    StateWait state,
    ServerSettings settings,
    CancellationToken stopping
) : IDataplaneCalls
{
    private const string FindProxy = "DataplaneService/GetEnvoyBootstrapParams";

    private static readonly RpcError ShuttingDown = new(RpcErrorCode.Unavailable, "the server is shutting down");
    private static readonly RpcError TokenMissing = new(RpcErrorCode.TokenNotFound, WellKnownErrors.TokenRequired);

    public async ValueTask<RpcError?> AuthorizeFeaturesAsync(string token, CancellationToken cancellationToken) =>
        await ValidateCallAsync("DataplaneService/GetSupportedDataplaneFeatures", cancellationToken)
        ?? (await IdentifyAsync(token, cancellationToken)).Error;

    public IAsyncEnumerable<RpcResult<IndexedCARoots>> WatchRootsAsync(
        string token,
        CancellationToken cancellationToken
    ) => WatchAsync<IndexedCARoots>("ConnectCAService/WatchRoots", token, NextRootsAsync, cancellationToken);

    public IAsyncEnumerable<RpcResult<IReadOnlyList<ReadyServer>>> WatchServersAsync(
        string token,
        CancellationToken cancellationToken
    ) =>
        WatchAsync<IReadOnlyList<ReadyServer>>(
            "ServerDiscoveryService/WatchServers",
            token,
            async (known, ended) => RpcResult.Success(await servers.NextAsync(known, ended)),
            cancellationToken
        );

    public async ValueTask<RpcResult<CatalogProxy>> FindProxyAsync(
        string token,
        (string Node, string Id) instance,
        CancellationToken cancellationToken
    )
    {
        if (await ValidateCallAsync(FindProxy, cancellationToken) is { } fault)
        {
            return fault;
        }

        return (await tokens.ResolveAsync(token, cancellationToken)).TryGet(out var permissions, out var rejection)
            ? Find(instance.Node, instance.Id, permissions)
            : rejection;
    }

    private RpcResult<CatalogProxy> Find(string nameOrId, string id, Authorizer permissions)
    {
        var view = store.View();
        if (view.FindNodeByNameOrId(null, nameOrId, peer: "").Value is not { } node)
        {
            return new RpcError(RpcErrorCode.NotFound, "node not found");
        }

        if (view.ServiceOn(node, id) is not { } service)
        {
            return new RpcError(RpcErrorCode.NotFound, "Service not found");
        }

        if (permissions.Require(AclResource.Service, AclAccess.Read, service.Service) is { } denial)
        {
            return denial;
        }

        // As in Consul, merge the central configuration even if the service is not a proxy.
        var central = ServiceConfigResolution.Resolve(
            view,
            null,
            ServiceConfigRequest.For(service.Service, service.Proxy)
        );
        return central is null
            ? RpcError.Invalid("the central settings of the proxy's upstreams are too long")
            : new CatalogProxy(
                node,
                service with
                {
                    Proxy = CentralConfig.Merge(service.Proxy, central),
                },
                settings.Datacenter
            );
    }

    private async ValueTask<RpcResult<IndexedCARoots>> NextRootsAsync(IndexedCARoots? known, CancellationToken ended)
    {
        while (settings.CA is not null)
        {
            using var watch = new WatchSet();
            var roots = store.View().CARoots(watch);
            if (roots.ActiveRootID.Length > 0 && known?.SameContent(roots) != true)
            {
                return roots;
            }

            await watch.WaitAsync(ended);
            ended.ThrowIfCancellationRequested();
        }

        return RpcError.MeshDisabled;
    }

    /// <param name="next">Waits for a value that differs from the given one, which is null at first.</param>
    private async IAsyncEnumerable<RpcResult<T>> WatchAsync<T>(
        string method,
        string token,
        Func<T?, CancellationToken, ValueTask<RpcResult<T>>> next,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
        where T : class
    {
        T? known = null;
        var fault = await ValidateCallAsync(method, cancellationToken);
        while (fault is null)
        {
            if ((await WaitAsync(token, ended => next(known, ended), cancellationToken)).TryGet(out known, out fault))
            {
                yield return RpcResult.Success(known);
            }
        }

        yield return fault;
    }

    /// <summary>
    /// Waits for the next value while the token exists. These streams need no permissions, so a change to the token's
    /// rules does not end them.
    /// </summary>
    private async ValueTask<RpcResult<T>> WaitAsync<T>(
        string token,
        Func<CancellationToken, ValueTask<RpcResult<T>>> wait,
        CancellationToken cancellationToken
    )
    {
        while (!stopping.IsCancellationRequested)
        {
            if (!(await IdentifyAsync(token, cancellationToken)).TryGet(out var permissions, out var rejection))
            {
                return rejection;
            }

            using var watch = tokens.Watch(token, permissions);
            using var ended = CancellationTokenSource.CreateLinkedTokenSource(
                stopping,
                watch.Changed,
                cancellationToken
            );
            try
            {
                var result = await wait(ended.Token);
                if (await tokens.StillHasAsync(token, permissions, cancellationToken))
                {
                    return result;
                }
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // The server is stopping or the token has changed. The next iteration handles both cases.
            }
        }

        return ShuttingDown;
    }

    private async ValueTask<RpcError?> ValidateCallAsync(string method, CancellationToken cancellationToken) =>
        limiter.Admit(method, isRead: true)
        ?? (await state.HasStateAsync(cancellationToken) ? null : RpcError.NoLeader);

    private async ValueTask<RpcResult<Authorizer>> IdentifyAsync(string token, CancellationToken cancellationToken)
    {
        var resolved = await tokens.ResolveAsync(token, cancellationToken);
        return resolved.TryGet(out var permissions, out _) && tokens.IsEnabled && permissions.IsAnonymous
            ? TokenMissing
            : resolved;
    }
}
