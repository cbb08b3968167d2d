using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Http.Exchanges;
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

        await Assert.ThrowsAsync<BadHttpRequestException>(() => AnswerAsync(exchange, 100_000));
    }

    // The writer asks for three bytes for each character.
    private static async Task AnswerAsync(ApiExchange exchange, int length) =>
        await exchange.AnswerJsonAsync(new string('a', length), static (json, text) => json.WriteStringValue(text));

    private ApiExchange Begin(string method, long bufferMax = long.MaxValue)
    {
        var exchange = new ApiExchange { AnswerBudget = _budget, AnswerBufferMax = bufferMax };
        exchange.Begin(RequestFeatures.Of(method));
        return exchange;
    }
}
