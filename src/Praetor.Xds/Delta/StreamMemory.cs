using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Model.Rpc;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Delta;

/// <summary>
/// Charges the memory account for an xDS stream. The stream of a transparent proxy grows with the mesh, long after it
/// was admitted. Only the stream's loop may call it.
/// </summary>
/// <remarks>
/// Streams can share a rendered cluster, and only one of them pays for it. After that stream has closed, another stream
/// pays from its next update.
/// </remarks>
/// <param name="client">Null if the stream has not passed through the fair queue.</param>
internal sealed class StreamMemory(QueueClient? client) : IDisposable
{
    // The charge changes in steps, so that the stream needs few leases.
    private const int LeaseBytes = 16 * 1024;

    // Limits the initial estimate, so that one huge gateway does not keep small proxies from connecting.
    private const int ExpectedMax = 256;

    // The maximum number of upstreams that a stream is charged for. Otherwise a token could register thousands of
    // services, and a transparent proxy would exceed the memory account and get no more intentions. This number takes a
    // third of the account of a full 512 MiB server. Further upstreams count only as memory pressure.
    private const int ChargedMax = 2048;

    private readonly Stack<MemoryLease> _leases = [];
    private bool _isMeasured;
    private volatile bool _isDisposed;

    /// <summary>
    /// Charges an estimate until the first call of <see cref="Resize"/>. Otherwise an agent that is short of memory
    /// would render configurations for proxies that it then rejects.
    /// </summary>
    /// <inheritdoc cref="Resize"/>
    public void Expect(int upstreams)
    {
        if (!_isMeasured)
        {
            var count = Math.Min(upstreams, ExpectedMax);
            Charge(count, paidCount: count);
        }
    }

    /// <exception cref="RpcException">
    /// The memory account is full. The proxy keeps its last configuration, and reconnects.
    /// </exception>
    public void Resize(IEnumerable<XdsResource> clusters)
    {
        _isMeasured = true;
        var count = 0;
        var paidCount = 0;
        foreach (var cluster in clusters.Take(ChargedMax))
        {
            if (cluster.Payer is null or { _isDisposed: true })
            {
                cluster.Payer = this;
            }

            count++;
            paidCount += cluster.Payer == this ? 1 : 0;
        }

        Charge(count, paidCount);
    }

    public void Dispose()
    {
        _isDisposed = true;
        ShrinkTo(0);
    }

    private void Charge(int count, int paidCount)
    {
        var bytes =
            MemoryCosts.Proxy + (count * MemoryCosts.ProxyUpstream) + (paidCount * MemoryCosts.RenderedUpstream);
        var wanted = (bytes + LeaseBytes - 1) / LeaseBytes;
        ShrinkTo(wanted);
        while (client is not null && _leases.Count < wanted)
        {
            _leases.Push(
                client.TryLease(RequestKind.Stream, LeaseBytes)
                    ?? throw new RpcException(new Status(StatusCode.ResourceExhausted, OverloadErrors.TooManyOpen.Text))
            );
        }
    }

    private void ShrinkTo(int count)
    {
        while (_leases.Count > count)
        {
            _leases.Pop().Dispose();
        }
    }
}
