using Microsoft.AspNetCore.Http.Features;
using Praetor.Http.Exchanges;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Tokens;
using Xunit;

namespace Praetor.Http.Tests.Requests;

public sealed class AnswerTurnsTests
{
    [Theory]
    [InlineData(true, 60_000, true)]
    [InlineData(true, 9, false)]
    [InlineData(false, 60_000, false)]
    public async Task Endpoint_waits_for_a_turn_only_if_it_is_costly_under_access_control(
        bool hasAcls,
        int milliseconds,
        bool waits
    )
    {
        var clock = new TimerClock();
        await using var servers = await ScriptedAgent.StartAsync("", static request => request);
        using var tokens = OpenTokens.Resolver(servers, clock, new() { Enabled = hasAcls });
        var turns = new AnswerTurns(tokens, clock);
        using var exchange = new ApiExchange();
        var features = RequestFeatures.Of("GET");
        exchange.Begin(features);

        // Only a wait notices that the client has gone.
        features.GetRequiredFeature<IHttpRequestLifetimeFeature>().RequestAborted = new CancellationToken(
            canceled: true
        );
        var route = turns.InTurns(
            new Route(
                "/a",
                ["GET"],
                it =>
                {
                    clock.Advance(TimeSpan.FromMilliseconds(milliseconds));
                    return turns.RunAsync(it, "/a", 0, static (_, _) => ValueTask.CompletedTask);
                }
            )
        );

        var failure = await Record.ExceptionAsync(async () =>
        {
            for (var i = 0; i < 100; i++)
            {
                await route.Handler(exchange);
            }
        });

        Assert.True(waits ? failure is OperationCanceledException : failure is null, failure?.ToString());
    }
}
