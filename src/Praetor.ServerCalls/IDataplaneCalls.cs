using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.ServerCalls;

/// <summary>
/// The calls that a server offers to clients without an agent, such as consul-dataplane. Any server serves them from
/// its own state, like a stale read. Each call counts as one read for the request limits. A stream returns the current
/// value immediately, and then each change. Its last item is an error, which says that the token no longer exists or
/// that the server is stopping.
/// </summary>
public interface IDataplaneCalls
{
    /// <summary>
    /// Returns null if the client has a token with any permissions, or if ACLs are disabled. Otherwise, returns the
    /// error.
    /// </summary>
    ValueTask<RpcError?> AuthorizeFeaturesAsync(string token, CancellationToken cancellationToken);

    /// <summary>
    /// Streams the root certificates of the service mesh, and waits if there are none yet. It accepts any token except
    /// the anonymous token.
    /// </summary>
    IAsyncEnumerable<RpcResult<IndexedCARoots>> WatchRootsAsync(string token, CancellationToken cancellationToken);

    /// <summary>
    /// Streams the servers of this datacenter that are ready for calls, ordered by ID. It accepts any token except the
    /// anonymous token.
    /// </summary>
    IAsyncEnumerable<RpcResult<IReadOnlyList<ReadyServer>>> WatchServersAsync(
        string token,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// Returns a service instance from the catalog, merged with the central configuration. The token needs
    /// <c>service:read</c> on the service.
    /// </summary>
    /// <param name="instance">The node's name or ID, and the instance's ID.</param>
    ValueTask<RpcResult<CatalogProxy>> FindProxyAsync(
        string token,
        (string Node, string Id) instance,
        CancellationToken cancellationToken
    );
}

/// <summary>
/// A server that dataplanes may connect to. The addresses have no port, because the port is part of the client's
/// configuration.
/// </summary>
public sealed record ReadyServer
{
    public required string Id { get; init; }

    public required string Address { get; init; }

    /// <summary>Equals <see cref="Address"/> if the server is not in a WAN pool.</summary>
    public required string WanAddress { get; init; }

    /// <summary>The Consul version that the server announces, such as <c>1.16.4</c>.</summary>
    public required string Version { get; init; }
}

/// <summary>A service instance and its node, from the catalog of the server's own datacenter.</summary>
public sealed record CatalogProxy(Node Node, NodeService Service, string Datacenter);
