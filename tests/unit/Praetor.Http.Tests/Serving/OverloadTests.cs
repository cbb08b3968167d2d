using System.Net;
using Praetor.Foundation.Limits;
using Praetor.Http.Exchanges;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.Serving;

public sealed class OverloadTests : IAsyncLifetime
{
    private readonly FairQueue _queue = new(
        processors: 1,
        new MemoryAccount(heapBytes: 1 << 30, buffersMax: 4 << 20),
        TimeProvider.System
    )
    {
        Timeout = TimeSpan.FromMinutes(1),
    };

    // The API's real routes, with their declarations.
    private IReadOnlyList<Route> _routes = [];

    public async ValueTask InitializeAsync()
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);
        _routes = agent.Routes;
    }

    public ValueTask DisposeAsync() => default;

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
        using var other = new BudgetClaim(_queue.Memory.Buffers, client: null, bytesFree: 0);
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
    [InlineData("GET", "/v1/status/leader", "", ClientLevel.Anonymous, RequestKind.Exempt)]
    [InlineData("GET", "/v1/agent/metrics", "", ClientLevel.Anonymous, RequestKind.Read)]
    [InlineData("PUT", "/v1/kv/", "acquire=s", ClientLevel.Anonymous, RequestKind.Brief)]
    [InlineData("PUT", "/v1/kv/", "acquire=s", ClientLevel.Normal, RequestKind.Exempt)]
    [InlineData("PUT", "/v1/kv/", "", ClientLevel.Normal, RequestKind.SmallWrite)]
    [InlineData("GET", "/v1/kv/", "index=0", ClientLevel.Normal, RequestKind.SmallRead)]
    [InlineData("PUT", "/v1/session/create", "", ClientLevel.Normal, RequestKind.Exempt)]
    [InlineData("GET", "/v1/session/info/", "index=5", ClientLevel.Normal, RequestKind.BlockingQuery)]
    [InlineData("GET", "/v1/session/info/", "", ClientLevel.Normal, RequestKind.Exempt)]
    [InlineData("PUT", "/v1/session/renew/", "", ClientLevel.Normal, RequestKind.Exempt)]
    [InlineData("PUT", "/v1/agent/check/pass/", "", ClientLevel.Normal, RequestKind.Exempt)]
    [InlineData("GET", "/v1/agent/metrics", "", ClientLevel.Normal, RequestKind.Exempt)]
    [InlineData("PUT", "/v1/agent/check/register", "", ClientLevel.Normal, RequestKind.LocalRegistration)]
    [InlineData("PUT", "/v1/txn", "", ClientLevel.Normal, RequestKind.Brief)]
    [InlineData("GET", "/v1/praetor/watch", "", ClientLevel.Normal, RequestKind.BlockingQuery)]
    [InlineData("GET", "/v1/catalog/nodes", "", ClientLevel.Normal, RequestKind.Read)]
    public void Kind_of_a_request_depends_on_its_route_its_parameters_and_its_client(
        string method,
        string pattern,
        string query,
        ClientLevel level,
        RequestKind kind
    )
    {
        using var exchange = new ApiExchange();
        exchange.Begin(RequestFeatures.Create(method));
        exchange.RequestHeaders.ContentLength = 0;
        Assert.True(exchange.Query.TryParse(query));
        var client = _queue.GetClient(ClientId.FromAddress(null, level));

        Assert.Equal(kind, FindRoute(pattern).Classify(exchange, client));
    }

    [Fact]
    public async Task Large_head_is_charged_to_its_connection_but_an_unread_body_is_not()
    {
        var route = new Route("PUT /v1/put", Scope.Namespace, "", static it => it.RespondAsync(200));
        await using var server = await RunningServer.StartAsync([route], new ApiSettings { Queue = _queue });

        using var unread = await PutAsync(server, "/v1/put", 400_000);
        using var next = await PutAsync(server, "/v1/put", 0);
        Assert.Equal(0, _queue.Connections.Held);

        server.Client.DefaultRequestHeaders.Add("X-Large", new string('x', 500_000));
        using var large = await PutAsync(server, "/v1/put", 0);
        Assert.InRange(_queue.Connections.Held, 2_500_000, 3_500_000);
    }

    /// <summary>Bug: Vault and Patroni gave up their locks after one response with status 429.</summary>
    [Theory]
    [InlineData("?consistent&index=5", RpcErrorCode.Overloaded, 500)]
    [InlineData("?recurse", RpcErrorCode.Overloaded, 500)]
    [InlineData("?index=5", RpcErrorCode.Overloaded, 429)]
    [InlineData("?recurse", RpcErrorCode.RateLimited, 429)]
    public async Task Lock_request_gets_500_on_overload_but_the_usual_status_for_a_configured_rate_limit(
        string query,
        RpcErrorCode code,
        int status
    )
    {
        var route = FindRoute("/v1/kv/") with { Handler = it => it.RespondWithErrorAsync(new RpcError(code, "busy")) };
        await using var server = await RunningServer.StartAsync([route], new ApiSettings { Queue = _queue });

        using var response = await server.Client.GetAsync($"/v1/kv/overloaded{query}");

        Assert.Equal(status, (int)response.StatusCode);
    }

    [Fact]
    public async Task Without_free_memory_a_blocking_query_gets_429_and_is_disconnected_but_a_small_read_succeeds()
    {
        var route = FindRoute("/v1/kv/") with { Handler = static it => it.RespondAsync(200) };
        await using var server = await RunningServer.StartAsync([route], new ApiSettings { Queue = _queue });
        using var all = _queue.GetClient("", IPAddress.Any).TryLease(RequestKind.Brief, _queue.Memory.Capacity);

        using var query = await server.Client.GetAsync("/v1/kv/overloaded?index=5");
        using var read = await server.Client.GetAsync("/v1/kv/overloaded");

        Assert.Equal((429, true, 200), ((int)query.StatusCode, query.Headers.ConnectionClose, (int)read.StatusCode));
    }

    [Fact]
    public async Task Connection_is_charged_until_it_is_closed()
    {
        await using (var server = await StartAsync())
        {
            using var response = await PutAsync(server, "/v1/put", 10);
            Assert.InRange(
                _queue.Memory.Leased,
                MemoryCosts.HttpConnection,
                MemoryCosts.HttpConnection + MemoryCosts.Request
            );
        }

        Assert.True(SpinWait.SpinUntil(() => _queue.Memory.Leased == 0, TimeSpan.FromMinutes(1)));
    }

    [Fact]
    public async Task Token_of_a_successful_session_call_is_resolved_for_the_fair_queue()
    {
        var recognized = new TaskCompletionSource<string>();
        var queue = FairQueue.CreateForProcess(
            TimeProvider.System,
            static (_, address) => ClientId.FromAddress(address),
            recognized.SetResult
        );
        var route = FindRoute("/v1/session/renew/") with
        {
            Handler = static it => it.RespondAsync(it.Token == "valid" ? 200 : 403),
        };
        await using var server = await RunningServer.StartAsync([route], new ApiSettings { Queue = queue });

        using var denied = await PutAsync(server, "/v1/session/renew/s?token=invented", 0);
        using var renewed = await PutAsync(server, "/v1/session/renew/s?token=valid", 0);

        Assert.Equal("valid", await recognized.Task.WaitAsync(TimeSpan.FromMinutes(1)));
    }

    private Task<RunningServer> StartAsync(string path = "/v1/put") =>
        RunningServer.StartAsync(
            [
                new Route($"PUT {path}", Scope.Namespace, "", ReadAsync)
                {
                    Admission = _routes.FirstOrDefault(it => it.Pattern == path)?.Admission ?? default,
                },
            ],
            new ApiSettings { Queue = _queue }
        );

    private Route FindRoute(string pattern) => _routes.Single(it => it.Pattern == pattern);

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
