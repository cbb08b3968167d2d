using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class OverloadTests
{
    private readonly FairQueue _queue = new(processors: 1, requestBytes: 4 << 20, TimeProvider.System)
    {
        Timeout = TimeSpan.FromMinutes(1),
    };

    /// <summary>Bug: half of Vault's parallel writes failed at an idle server.</summary>
    [Fact]
    public async Task Burst_that_exceeds_the_memory_waits_and_succeeds()
    {
        await using var server = await StartAsync();

        var responses = await Task.WhenAll(Enumerable.Range(0, 64).Select(_ => PutAsync(server, "/v1/put", 400_000)));

        Assert.All(responses, static it => Assert.Equal(HttpStatusCode.OK, it.StatusCode));
    }

    [Fact]
    public async Task Request_gets_429_with_Retry_After_at_its_deadline_and_413_if_it_can_never_fit()
    {
        await using var server = await StartAsync();
        using var other = new BudgetClaim(_queue.Memory, client: null, bytesFree: 0);
        Assert.True(other.TryResize(other.BytesMax));
        _queue.Timeout = TimeSpan.FromMilliseconds(10);

        using var late = await PutAsync(server, "/v1/put", 400_000);

        Assert.Equal(
            (HttpStatusCode.TooManyRequests, TimeSpan.FromSeconds(1)),
            (late.StatusCode, late.Headers.RetryAfter?.Delta)
        );
        Assert.Contains("limits.queue_timeout", await late.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, (await PutAsync(server, "/v1/put", 2 << 20)).StatusCode);
        Assert.Equal(HttpStatusCode.OK, (await PutAsync(server, "/v1/put", 1000)).StatusCode);
    }

    [Theory]
    [InlineData("/v1/agent/service/register", HttpStatusCode.TooManyRequests)]
    [InlineData("/v1/session/renew/", HttpStatusCode.OK)]
    [InlineData("/v1/put", HttpStatusCode.OK)]
    public async Task Memory_pressure_rejects_local_registrations_but_no_other_writes(
        string path,
        HttpStatusCode status
    )
    {
        await using var server = await StartAsync(path);
        _queue.Pressure.Update(0.86, _queue.Clients);

        Assert.Equal(status, (await PutAsync(server, path, 10)).StatusCode);
    }

    [Theory]
    [InlineData("/v1/status/leader", RequestKind.Exempt)]
    [InlineData("/v1/agent/metrics", RequestKind.Read)]
    public void Anonymous_client_is_exempt_only_for_readiness_probes(string path, RequestKind kind) =>
        Assert.Equal(
            kind,
            new Route(path, ["GET"], ReadAsync).KindOf(
                "GET",
                bodyLength: 0,
                _queue.ClientOf(ClientId.OfAddress(null, ClientLevel.Anonymous))
            )
        );

    private Task<RunningServer> StartAsync(string path = "/v1/put") =>
        RunningServer.StartAsync([new Route(path, ["PUT"], ReadAsync)], new ApiSettings { Queue = _queue });

    private static async ValueTask ReadAsync(ApiExchange exchange)
    {
        await exchange.ReadBodyAsync(4 << 20);
        await exchange.RespondAsync(200);
    }

    private static async Task<HttpResponseMessage> PutAsync(RunningServer server, string path, int length)
    {
        using var body = new ByteArrayContent(new byte[length]);
        return await server.Client.PutAsync(path, body);
    }
}
