using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Http.Exchanges;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Exchanges;

public sealed class ResponseBudgetTests
{
    private readonly FairQueue _queue = new(
        processors: 1,
        new MemoryAccount(heapBytes: 1 << 30, buffersMax: 1 << 19),
        TimeProvider.System
    );

    [Theory]
    [InlineData("GET", typeof(BadHttpRequestException))]
    [InlineData("PUT", typeof(ConnectionResetException))]
    public async Task Large_response_counts_against_the_budget_until_its_request_ends(string method, Type rejection)
    {
        using var first = Begin(method);
        using var second = Begin(method);
        await RespondAsync(first, 100_000);

        await Assert.ThrowsAsync(rejection, () => RespondAsync(second, 100_000));
        await RespondAsync(second, 1000);
        first.End();

        Assert.Equal(0, _queue.Memory.Buffers.Held);
    }

    [Fact]
    public async Task Response_that_can_never_fit_gets_an_error_that_clients_do_not_retry()
    {
        using var exchange = Begin("GET");

        var rejection = await Assert.ThrowsAsync<BadHttpRequestException>(() => RespondAsync(exchange, 200_000));

        Assert.Equal((500, WellKnownErrors.ReplyTooLong), (rejection.StatusCode, rejection.Message));
    }

    /// <summary>Bug: twenty clients that did not read a list of 30 MB filled the memory of a follower.</summary>
    [Fact]
    public void Reply_from_another_server_counts_against_the_memory_budget_at_once()
    {
        using var first = Begin("GET");
        using var second = Begin("GET");
        var reply = new IndexedDirEntries();
        ReplyCopies.Add(reply, 300_000);
        first.Keep(KvMethods.List, RpcResult.Success(reply));

        // Bug: a reply that 64 requests shared counted 64 times.
        second.Keep(KvMethods.List, RpcResult.Success(reply));
        reply = new IndexedDirEntries();
        ReplyCopies.Add(reply, 300_000);

        var rejection = Assert.Throws<BadHttpRequestException>(() =>
            second.Keep(KvMethods.List, RpcResult.Success(reply))
        );
        first.End();

        Assert.Equal((429, 0L), (rejection.StatusCode, _queue.Memory.Buffers.Held));
    }

    // The writer asks for three bytes for each character.
    private static async Task RespondAsync(ApiExchange exchange, int length) =>
        await exchange.RespondWithJsonAsync(
            new string('a', length),
            static (json, text) => json.WriteStringValue(text)
        );

    private ApiExchange Begin(string method)
    {
        var exchange = new ApiExchange();
        exchange.Begin(RequestFeatures.Create(method));
        Assert.True(exchange.TryLease(_queue.GetClient("", address: null), RequestKind.Read));
        return exchange;
    }
}
