using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;

namespace Praetor.Links;

/// <summary>
/// What a server answers to clients that have no agent, such as consul-dataplane. Any server answers from its own
/// state, as for a stale read. Each call counts as one read for the request limits. A stream gives the present value at
/// once and then each change; its last item is an error: the token is gone, or the server stops.
/// </summary>
public interface IDataplaneCalls
{
    /// <summary>Null if the caller has a token, whatever its rights, or if access control is off.</summary>
    ValueTask<RpcError?> DenialOfFeaturesAsync(string token, CancellationToken cancellationToken);

    /// <summary>The roots of the mesh, for any token but the anonymous one. Waits while there are none yet.</summary>
    IAsyncEnumerable<RpcResult<IndexedCARoots>> WatchRootsAsync(string token, CancellationToken cancellationToken);

    /// <summary>
    /// The servers of this datacenter that can take calls, by ID, for any token but the anonymous one.
    /// </summary>
    IAsyncEnumerable<RpcResult<IReadOnlyList<ReadyServer>>> WatchServersAsync(
        string token,
        CancellationToken cancellationToken
    );

    /// <summary>
    /// An instance of the catalog with the central configuration merged in. Needs <c>service:read</c> on it.
    /// </summary>
    /// <param name="instance">The node's name or ID, and the instance's ID.</param>
    ValueTask<RpcResult<CatalogProxy>> FindProxyAsync(
        string token,
        (string Node, string Id) instance,
        CancellationToken cancellationToken
    );
}

/// <summary>
/// A server that dataplanes may connect to. The addresses have no port: the client is configured with it.
/// </summary>
public sealed record ReadyServer
{
    public required string Id { get; init; }

    public required string Address { get; init; }

    /// <summary>The same as <see cref="Address"/> if it is in no WAN pool.</summary>
    public required string WanAddress { get; init; }

    /// <summary>The version of Consul that it announces, such as <c>1.16.4</c>.</summary>
    public required string Version { get; init; }
}

/// <summary>A registration of the catalog, in the server's own datacenter.</summary>
public sealed record CatalogProxy(Node Node, NodeService Service, string Datacenter);
