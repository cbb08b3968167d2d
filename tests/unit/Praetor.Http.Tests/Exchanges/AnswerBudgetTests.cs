using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Http.Exchanges;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Http.Tests.Exchanges;

public sealed class AnswerBudgetTests
{
    private readonly ByteBudget _budget = new(1 << 20);

    [Theory]
    [InlineData("GET", typeof(BadHttpRequestException))]
    [InlineData("PUT", typeof(ConnectionResetException))]
    public async Task Large_answer_counts_for_the_budget_until_its_request_ends(string method, Type refusal)
    {
        using var first = Begin(method);
        using var second = Begin(method);
        await AnswerAsync(first, 100_000);

        await Assert.ThrowsAsync(refusal, () => AnswerAsync(second, 100_000));
        await AnswerAsync(second, 1000);
        first.End();

        Assert.Equal(0, _budget.Held);
    }

    [Fact]
    public async Task One_answer_has_a_limit_also_if_the_budget_has_room()
    {
        using var exchange = Begin("GET", bufferMax: 280_000);

        var refusal = await Assert.ThrowsAsync<BadHttpRequestException>(() => AnswerAsync(exchange, 100_000));

        Assert.Equal((500, WellKnownErrors.ReplyTooLong), (refusal.StatusCode, refusal.Message));
    }

    /// <summary>Bug: twenty clients that did not read a list of 30 MB filled the memory of a follower.</summary>
    [Theory]
    [InlineData(300_000, 429)]
    [InlineData(500_000, 500)]
    public void Reply_of_another_server_counts_at_once(int bytes, int status)
    {
        using var first = Begin("GET");
        using var second = Begin("GET");
        var reply = new IndexedDirEntries();
        ReplyCopies.Add(reply, bytes);
        first.Keep(KvMethods.List, RpcResult.Of(reply));

        var refusal = Assert.Throws<BadHttpRequestException>(() => second.Keep(KvMethods.List, RpcResult.Of(reply)));
        first.End();

        Assert.Equal((status, 0L), (refusal.StatusCode, _budget.Held));
    }

    /// <summary>Bug: four clients that did not read kept four versions of all keys.</summary>
    [Theory]
    [InlineData(0, false, false)]
    [InlineData(2, true, false)]
    [InlineData(2, false, true)]
    public async Task Reply_from_the_state_needs_room_only_when_its_client_is_slow(
        int seconds,
        bool hasRoom,
        bool isCutOff
    )
    {
        var (clock, connection, features) = (new TimerClock(), new Pipe(), RequestFeatures.Of("GET"));
        var lifetime = new Lifetime();
        features.Set<IHttpRequestLifetimeFeature>(lifetime);
        var value = new byte[2 << 20];
        features.Set<IHttpResponseBodyFeature>(new StreamResponseBodyFeature(connection.Writer.AsStream()));
        using var exchange = new ApiExchange { Replies = new(_budget), Time = clock };
        exchange.Begin(features);
        exchange.Keep(KvMethods.List, RpcResult.Of(new IndexedDirEntries { Entries = [new() { Value = value }] }));
        Assert.True(hasRoom || _budget.TryTake(1 << 20));

        var answering = exchange.AnswerBytesAsync(200, value, ApiExchange.PlainText).AsTask();
        clock.Advance(TimeSpan.FromSeconds(seconds));
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        while (_budget.Held == 0 || (isCutOff && !lifetime.IsAborted))
        {
            timeout.Token.ThrowIfCancellationRequested();
            await Task.Yield();
        }

        var reading = connection.Reader.CopyToAsync(Stream.Null);
        var failure = await Record.ExceptionAsync(() => answering);
        await connection.Writer.CompleteAsync();
        await reading;

        Assert.Equal(isCutOff ? typeof(ConnectionResetException) : null, failure?.GetType());
    }

    [Fact]
    public void Equal_replies_count_once_until_their_last_client_has_left()
    {
        var replies = new SlowReplies(_budget);

        Assert.True(replies.TryEnter("a", client: null, 600_000));
        Assert.True(replies.TryEnter("a", client: null, 600_000));
        replies.Leave("a");
        Assert.False(replies.TryEnter("b", client: null, 600_000));
        replies.Leave("a");
        Assert.True(replies.TryEnter("b", client: null, 600_000));
    }

    // The writer asks for three bytes for each character.
    private static async Task AnswerAsync(ApiExchange exchange, int length) =>
        await exchange.AnswerJsonAsync(new string('a', length), static (json, text) => json.WriteStringValue(text));

    private ApiExchange Begin(string method, long bufferMax = long.MaxValue)
    {
        var exchange = new ApiExchange
        {
            AnswerBudget = _budget,
            Replies = new(_budget),
            AnswerBufferMax = bufferMax,
        };
        exchange.Begin(RequestFeatures.Of(method));
        return exchange;
    }

    private sealed class Lifetime : IHttpRequestLifetimeFeature
    {
        public bool IsAborted { get; private set; }

        public CancellationToken RequestAborted { get; set; }

        public void Abort() => IsAborted = true;
    }
}
