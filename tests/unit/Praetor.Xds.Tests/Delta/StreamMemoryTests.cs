using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Xds.Delta;
using Xunit;

namespace Praetor.Xds.Tests.Delta;

public sealed class StreamMemoryTests
{
    /// <summary>Bug: the streams of transparent proxies grew with the mesh until the server crashed.</summary>
    [Fact]
    public void Stream_is_charged_for_its_upstreams_and_closed_when_they_do_not_fit()
    {
        var queue = new FairQueue(
            processors: 1,
            new MemoryAccount(heapBytes: 10 << 20, buffersMax: 0),
            TimeProvider.System
        );
        using (var memory = new StreamMemory(queue.GetClient("", address: null)))
        {
            memory.Expect(upstreams: 2000);
            memory.Resize(upstreams: 80);
            memory.Expect(upstreams: 200);
            Assert.Equal(MemoryCosts.Proxy + (80 * MemoryCosts.ProxyUpstream), queue.Memory.Leased);

            var rejection = Assert.Throws<RpcException>(() => memory.Resize(upstreams: 2000));
            Assert.Equal(StatusCode.ResourceExhausted, rejection.StatusCode);
        }

        Assert.Equal(0, queue.Memory.Leased);
    }

    /// <summary>Bug: after 10,000 services had filled the state, the only proxy got no deny intention.</summary>
    [Fact]
    public void Full_server_has_room_for_one_proxy_with_any_number_of_upstreams()
    {
        const long HeapBytes = 384 << 20;
        var queue = new FairQueue(processors: 1, new MemoryAccount(HeapBytes, buffersMax: 0), TimeProvider.System);
        queue.Rebalance(MemoryShares.State.ToBytes(HeapBytes), restoringBytes: 0);
        using var memory = new StreamMemory(queue.GetClient("", address: null));

        memory.Resize(upstreams: 10_000);

        Assert.InRange(queue.Memory.Leased, 1, queue.Memory.Capacity / 2);
    }
}
