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
        using (var memory = new StreamMemory(queue.ClientOf("", address: null)))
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
}
