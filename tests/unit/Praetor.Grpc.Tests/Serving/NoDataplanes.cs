using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;

namespace Praetor.Grpc.Tests.Serving;

/// <summary>
/// For servers in tests that no dataplane calls. tests/end-to-end/regressions/mesh/test_dataplanes_are_served.py makes those
/// calls.
/// </summary>
internal sealed class NoDataplanes : IDataplaneCalls
{
    public ValueTask<RpcError?> AuthorizeFeaturesAsync(string token, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public IAsyncEnumerable<RpcResult<IndexedCARoots>> WatchRootsAsync(
        string token,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public IAsyncEnumerable<RpcResult<IReadOnlyList<ReadyServer>>> WatchServersAsync(
        string token,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public ValueTask<RpcResult<CatalogProxy>> FindProxyAsync(
        string token,
        (string Node, string Id) instance,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();
}
