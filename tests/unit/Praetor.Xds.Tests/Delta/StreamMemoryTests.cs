using Envoy.Config.Cluster.V3;
using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Xds.Delta;
using Praetor.Xds.Graph;
using Praetor.Xds.Resources;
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
            memory.Resize(Render(64));
            memory.Expect(upstreams: 200);
            Assert.Equal(
                MemoryCosts.Proxy + (64 * (MemoryCosts.ProxyUpstream + MemoryCosts.RenderedUpstream)),
                queue.Memory.Leased
            );

            var rejection = Assert.Throws<RpcException>(() => memory.Resize(Render(2000)));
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

        memory.Resize(Render(10_000));

        Assert.InRange(queue.Memory.Leased, 1, queue.Memory.Capacity / 2);
    }

    /// <summary>Bug: each proxy of a service paid for the shared clusters, so a server served half as many proxies.</summary>
    [Fact]
    public void One_open_stream_pays_for_the_clusters_that_streams_share()
    {
        var queue = new FairQueue(processors: 1, new MemoryAccount(10 << 20, buffersMax: 0), TimeProvider.System);
        var clusters = Render(64);
        const long Own = MemoryCosts.Proxy + (64 * MemoryCosts.ProxyUpstream);
        const long Shared = 64 * MemoryCosts.RenderedUpstream;
        using var second = new StreamMemory(queue.GetClient("", address: null));
        using (var first = new StreamMemory(queue.GetClient("", address: null)))
        {
            first.Resize(clusters);
            second.Resize(clusters);
            Assert.Equal((2 * Own) + Shared, queue.Memory.Leased);
        }

        second.Resize(clusters);

        Assert.Equal(Own + Shared, queue.Memory.Leased);
    }

    private static List<XdsResource> Render(int count) =>
        [
            .. Enumerable
                .Range(0, count)
                .Select(static n =>
                    XdsResource.Create(
                        ResourceType.Cluster,
                        $"c{n}",
                        new Cluster { Name = $"c{n}" },
                        new RenderBudget(1 << 20)
                    )
                ),
        ];
}
