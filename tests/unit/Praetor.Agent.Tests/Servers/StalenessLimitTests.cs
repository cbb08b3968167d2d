using Praetor.Agent.Servers;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Xunit;

namespace Praetor.Agent.Tests.Servers;

/// <summary>Bug: <c>?max_stale=</c> was accepted and had no effect.</summary>
public sealed class StalenessLimitTests : IServerLink
{
    private readonly List<DCSpecificRequest> _asked = [];

    [Theory]
    [InlineData(0, 1)]
    [InlineData(49, 2)]
    [InlineData(50, 1)]
    public async Task Leader_is_asked_when_the_response_is_staler_than_the_caller_accepts(long staleMax, int calls)
    {
        var request = new DCSpecificRequest
        {
            Datacenter = "dc1",
            AllowStale = true,
            MaxStaleDuration = GoDuration.FromMilliseconds(staleMax),
        };
        var result = await new StalenessLimit(this).CallAsync(
            CatalogMethods.ListNodes,
            request,
            CancellationToken.None
        );
        Assert.Equal(calls, _asked.Count);
        Assert.Equal((ulong)calls, result.Value.Index);
        Assert.Equal(request, _asked[0]);
        Assert.Equal(calls == 1, _asked[^1].AllowStale);
        Assert.Equal("dc1", _asked[^1].Datacenter);
    }

    ValueTask<RpcResult<TReply>> IServerLink.CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        _asked.Add((DCSpecificRequest)(object)request!); // The test asks for nothing else.
        RpcResult<IndexedNodes> reply = new IndexedNodes
        {
            Index = (ulong)_asked.Count,
            LastContact = GoDuration.FromMilliseconds(_asked[^1].AllowStale ? 50 : 0),
        };
        return ValueTask.FromResult((RpcResult<TReply>)(object)reply);
    }
}
