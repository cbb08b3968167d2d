using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class RequestBudgetTests
{
    /// <summary>A target of a megabyte counts eight, and a client gets 256.</summary>
    [Fact]
    public async Task Client_whose_waiting_requests_hold_its_share_can_send_only_small_ones()
    {
        var answer = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var arrived = new SemaphoreSlim(0);
        await using var server = await RunningServer.StartAsync([
            new Route("/v1/wait", ["GET"], WaitAsync),
            new Route("/v1/put", ["PUT"], ReadAsync),
        ]);
        var waiting = new List<Task<HttpResponseMessage>>();
        while (waiting.Count < 33)
        {
            waiting.Add(server.Client.GetAsync("/v1/wait?" + new string('a', 1_000_000)));
            await arrived.WaitAsync();
        }

        (int, int) whileHeld = (await PutAsync(3 << 20), await PutAsync(60_000));
        answer.SetResult();
        await Task.WhenAll(waiting);

        Assert.Equal((429, 200), whileHeld);
        Assert.Equal(200, await PutAsync(3 << 20));

        async ValueTask WaitAsync(ApiExchange exchange)
        {
            arrived.Release();
            await answer.Task;
            await exchange.AnswerAsync(200);
        }

        static async ValueTask ReadAsync(ApiExchange exchange)
        {
            await exchange.ReadBodyAsync(4 << 20);
            await exchange.AnswerAsync(200);
        }

        async Task<int> PutAsync(int length)
        {
            using var body = new ByteArrayContent(new byte[length]);
            using var reply = await server.Client.PutAsync("/v1/put", body);
            return (int)reply.StatusCode;
        }
    }
}
