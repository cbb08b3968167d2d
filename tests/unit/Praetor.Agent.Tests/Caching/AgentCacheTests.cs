using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Caching;
using Praetor.Configuration;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Tokens;
using Xunit;

namespace Praetor.Agent.Tests.Caching;

/// <summary>What clients get from the agent's cache, against servers whose responses a test writes.</summary>
public sealed class AgentCacheTests : IAsyncDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);
    private static readonly string[] OneDatacenter = ["dc1"];
    private static readonly string[] TwoDatacenters = ["dc1", "dc2"];

    private readonly ScriptedServers _servers = new();
    private readonly TimerClock _clock = new();
    private readonly Measurements _measurements = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly LogRecorder _log = new();
    private readonly AgentCache _cache;
    private readonly Task _running;

    public AgentCacheTests()
    {
        _cache = new AgentCache(
            _servers,
            OpenTokens.Resolver(_servers, _clock),
            static () => new CacheSettings(double.PositiveInfinity, 2),
            _measurements,
            _clock,
            new Jitter(new Random(1)),
            _log.CreateLogger<AgentCache>()
        );
        _running = _cache.RunAsync(_stop.Token);
    }

    [Fact]
    public async Task First_request_waits_for_a_server_and_later_ones_do_not()
    {
        var first = RequestAsync("web");
        var second = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        Assert.Equal((5UL, null), IndexAndAge(await first));
        Assert.Equal((5UL, null), IndexAndAge(await second));

        Assert.Equal((5UL, TimeSpan.Zero), IndexAndAge(await RequestAsync("web")));
    }

    [Fact]
    public async Task Reply_is_kept_up_to_date_by_one_blocking_query()
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        await first;

        var query = await _servers.NextAsync();
        Assert.Equal(5UL, query.Request.MinQueryIndex);
        query.Respond(Services(6));
        Assert.Equal(6UL, (await _servers.NextAsync()).Request.MinQueryIndex);
        Assert.Equal((6UL, TimeSpan.Zero), IndexAndAge(await RequestAsync("web")));
    }

    /// <summary>
    /// Bug: a server that stops responds to waiting queries at once, and the cache asked it without a pause until it
    /// was gone.
    /// </summary>
    [Fact]
    public async Task Unchanged_response_delays_the_next_query()
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        await first;
        (await _servers.NextAsync()).Respond(Services(5));

        var next = _servers.NextAsync();
        var began = _clock.GetTimestamp();
        while (!next.IsCompleted)
        {
            _clock.Advance(TimeSpan.FromMilliseconds(100));
            await Task.Yield();
        }

        Assert.True(_clock.GetElapsedTime(began) >= TimeSpan.FromSeconds(1));
    }

    [Fact]
    public async Task Age_of_a_cached_reply_grows_while_the_servers_are_down()
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        await first;
        (await _servers.NextAsync()).Respond(RpcError.NoLeader);
        var retry = await _servers.NextAsync();
        _clock.Advance(TimeSpan.FromSeconds(3));
        Assert.Equal((5UL, TimeSpan.FromSeconds(3)), IndexAndAge(await RequestAsync("web")));

        retry.Respond(Services(7));
        await _servers.NextAsync();
        Assert.Equal((7UL, TimeSpan.Zero), IndexAndAge(await RequestAsync("web")));
    }

    /// <summary>Bug: during an outage, a client got status 200 and a reply that was older than it had allowed.</summary>
    [Theory]
    [InlineData(0, RpcErrorCode.Unavailable, false)]
    [InlineData(2, RpcErrorCode.Unavailable, false)]
    [InlineData(60, RpcErrorCode.Unavailable, true)]
    [InlineData(60, RpcErrorCode.PermissionDenied, false)]
    public async Task Reply_beyond_the_maximum_age_is_served_only_within_stale_if_error(
        int staleIfError,
        RpcErrorCode error,
        bool isServed
    )
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        await first;
        (await _servers.NextAsync()).Respond(RpcError.NoLeader);
        await _servers.NextAsync();
        _clock.Advance(TimeSpan.FromSeconds(3));
        var request = new ServiceSpecificRequest
        {
            ServiceName = "web",
            MaxAge = GoDuration.FromSeconds(2),
            StaleIfError = GoDuration.FromSeconds(staleIfError),
        };

        var read = _cache.ReadAsync(CatalogMethods.ServiceNodes, request, _stop.Token).AsTask();
        (await _servers.NextAsync()).Respond(new RpcError(error, "failed"));

        Assert.Equal(isServed, (await read).Result.Error is null);
    }

    /// <summary>A token that was revoked must not read from the cache for as long as the cache is used.</summary>
    [Fact]
    public async Task Reply_is_dropped_when_the_token_loses_its_permissions()
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        await first;
        (await _servers.NextAsync()).Respond(RpcError.PermissionDenied);

        // The cache responds until it has taken the rejection in; then it asks a server again.
        var refetch = _servers.NextAsync();
        Task<CachedReply<IndexedServiceNodes>> requested;
        do
        {
            requested = RequestAsync("web");
            await Task.WhenAny(requested, refetch);
        } while (!refetch.IsCompleted);

        (await refetch).Respond(RpcError.PermissionDenied);
        Assert.Equal(RpcErrorKind.PermissionDenied, (await requested).Result.Error?.Kind);
    }

    [Fact]
    public async Task Errors_are_not_cached()
    {
        var failing = RequestAsync("web");
        (await _servers.NextAsync()).Respond(new RpcError(RpcErrorCode.ServerUnreachable, "refused"));
        Assert.Equal(RpcErrorKind.Unavailable, (await failing).Result.Error?.Kind);

        var next = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        Assert.Equal((5UL, null), IndexAndAge(await next));
    }

    [Fact]
    public async Task Client_that_waits_for_a_newer_reply_waits_at_a_server()
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        await first;
        var refresh = await _servers.NextAsync();

        Assert.Equal((5UL, TimeSpan.Zero), IndexAndAge(await RequestAsync("web", minIndex: 4)));
        var waiting = RequestAsync("web", minIndex: 5);
        (await _servers.NextAsync()).Respond(Services(9));
        Assert.Equal((9UL, null), IndexAndAge(await waiting));
        refresh.Respond(Services(9));
    }

    [Fact]
    public async Task Cached_reply_is_fetched_again_when_it_exceeds_the_maximum_age_of_the_client()
    {
        var first = NamesAsync();
        (await _servers.NextAsync()).Respond(OneDatacenter);
        Assert.Null((await first).Age);
        _clock.Advance(TimeSpan.FromSeconds(2));
        Assert.Equal(TimeSpan.FromSeconds(2), (await NamesAsync()).Age);
        Assert.Equal(TimeSpan.FromSeconds(2), (await NamesAsync(ageMax: 60)).Age);

        var newer = NamesAsync(ageMax: 1);
        (await _servers.NextAsync()).Respond(TwoDatacenters);
        Assert.Null((await newer).Age);
        var certain = NamesAsync(ageMax: 60, mustRevalidate: true);
        (await _servers.NextAsync()).Respond(new RpcError(RpcErrorCode.ServerUnreachable, "refused"));
        Assert.Equal(RpcErrorKind.Unavailable, (await certain).Result.Error?.Kind);
        Assert.Equal(2, (await NamesAsync()).Result.Value?.Count);

        var tolerant = NamesAsync(mustRevalidate: true, staleIfError: 60);
        (await _servers.NextAsync()).Respond(new RpcError(RpcErrorCode.ServerUnreachable, "refused"));
        Assert.Equal(2, (await tolerant).Result.Value?.Count);
    }

    /// <summary>Bug: a hundred of them kept 145 MB for three days.</summary>
    [Fact]
    public async Task Reply_to_a_huge_request_is_not_cached()
    {
        for (var round = 0; round < 2; round++)
        {
            var requested = RequestAsync(new string('a', 10_000));
            (await _servers.NextAsync()).Respond(Services(5));
            Assert.Equal((5UL, null), IndexAndAge(await requested));
        }
    }

    /// <summary>Bug: each anonymous request left a blocking query at a server for three days.</summary>
    [Fact]
    public async Task Empty_reply_is_refreshed_only_briefly_after_its_last_use()
    {
        await FillAsync("hidden", Services(5));
        await FillAsync("web", Services(5) with { ServiceNodes = [new ServiceNode()] });

        _clock.Advance(TimeSpan.FromSeconds(15));

        Assert.Equal((5UL, TimeSpan.Zero), IndexAndAge(await RequestAsync("web")));
        Assert.Null((await FillAsync("hidden", Services(6))).Age);
    }

    /// <summary>Bug: the uncounted queries of 8,000 small replies filled most of a small agent's heap.</summary>
    [Fact]
    public async Task Blocking_query_of_a_small_reply_counts_for_the_size_of_the_cache()
    {
        _cache.BytesMax = 3 * MemoryCosts.Request;
        foreach (var service in (string[])["a", "b", "c"])
        {
            await FillAsync(service, Services(5) with { ServiceNodes = [new ServiceNode()] });
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.NotNull((await RequestAsync("b")).Age);
        Assert.Null((await FillAsync("a", Services(6))).Age);
    }

    /// <summary>Bug: replies counted by their encoded length, here 3 MB each for 51 MB of memory.</summary>
    [Fact]
    public async Task Oldest_reply_is_dropped_when_all_together_are_too_large()
    {
        var instance = new ServiceNode { ServiceTags = [.. Enumerable.Repeat("a", 30_000)] };
        var large = Services(5) with { ServiceNodes = [.. Enumerable.Repeat(instance, 50)] };

        foreach (var service in (string[])["a", "b", "c"])
        {
            await FillAsync(service, large);
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        Assert.NotNull((await RequestAsync("b")).Age);
        Assert.Null((await FillAsync("a", Services(6))).Age);
    }

    [Fact]
    public async Task Cached_reply_has_the_consistency_level_of_its_request()
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5) with { ConsistencyLevel = "leader" });
        await first;

        var stale = await _cache.ReadAsync(
            CatalogMethods.ServiceNodes,
            new ServiceSpecificRequest { ServiceName = "web", AllowStale = true },
            _stop.Token
        );

        Assert.Equal("stale", stale.Result.Value.ConsistencyLevel);
    }

    /// <summary>Bug: an application could not look up a new service while the cluster had no leader.</summary>
    [Fact]
    public async Task Cache_is_filled_with_a_stale_read_while_there_is_no_leader()
    {
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(RpcError.NoLeader);

        var again = await _servers.NextAsync();
        again.Respond(Services(5));

        Assert.True(again.Request.AllowStale);
        Assert.Equal(5UL, (await first).Result.Value.Index);
    }

    /// <summary>Bug: they expired after 15 seconds, so an application could not start while the servers were down.</summary>
    [Fact]
    public async Task Root_certificates_stay_cached_in_one_entry_for_all_filters()
    {
        var first = _cache.ReadAsync(CAMethods.Roots, new DCSpecificRequest(), _stop.Token);
        (await _servers.NextAsync()).Respond(new IndexedCARoots { Index = 5 });
        await first;
        await _servers.NextAsync();

        _clock.Advance(TimeSpan.FromMinutes(1));
        var again = _cache.ReadAsync(CAMethods.Roots, new DCSpecificRequest { Filter = "x" }, _stop.Token);

        Assert.Equal(TimeSpan.Zero, (await again.AsTask().WaitAsync(Limit)).Age);
    }

    /// <summary>Bug: the disposed entry stayed, and every later request for it was an internal error.</summary>
    [Fact]
    public async Task Reply_is_fetched_again_after_an_unexpected_exception()
    {
        var logged = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _log.Logged = logged.SetResult;
        var first = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(5));
        await first;
        (await _servers.NextAsync()).Completion.SetException(new InvalidOperationException("bug"));
        await logged.Task.WaitAsync(Limit);

        var second = RequestAsync("web");
        (await _servers.NextAsync()).Respond(Services(6));

        Assert.Equal((6UL, null), IndexAndAge(await second));
    }

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _running.WaitAsync(Limit));
        _log.Dispose();
        _stop.Dispose();
    }

    /// <summary>Asks for a reply that the cache lacks, and waits until the cache follows it.</summary>
    private async Task<CachedReply<IndexedServiceNodes>> FillAsync(string service, IndexedServiceNodes reply)
    {
        var requested = RequestAsync(service);
        (await _servers.NextAsync()).Respond(reply);
        await _servers.NextAsync();
        return await requested;
    }

    private Task<CachedReply<IndexedServiceNodes>> RequestAsync(string service, ulong minIndex = 0) =>
        _cache
            .ReadAsync(
                CatalogMethods.ServiceNodes,
                new ServiceSpecificRequest { ServiceName = service, MinQueryIndex = minIndex },
                _stop.Token
            )
            .AsTask()
            .WaitAsync(Limit);

    private Task<CachedReply<IReadOnlyList<string>?>> NamesAsync(
        int ageMax = 0,
        bool mustRevalidate = false,
        int staleIfError = 0
    ) =>
        _cache
            .KeepAsync(
                CatalogMethods.ListDatacenters,
                new DatacentersRequest
                {
                    MaxAge = GoDuration.FromSeconds(ageMax),
                    MustRevalidate = mustRevalidate,
                    StaleIfError = GoDuration.FromSeconds(staleIfError),
                },
                _stop.Token
            )
            .AsTask()
            .WaitAsync(Limit);

    private static IndexedServiceNodes Services(ulong index) => new() { Index = index };

    private static (ulong Index, TimeSpan? Age) IndexAndAge(CachedReply<IndexedServiceNodes> reply) =>
        (reply.Result.Value.Index, reply.Age);

    private sealed class ScriptedServers : IServerLink
    {
        private readonly Channel<Call> _calls = Channel.CreateUnbounded<Call>();

        public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            var call = new Call((QueryOptions)(object)request!);
            _calls.Writer.TryWrite(call);
            return await call.Completion.Task.WaitAsync(cancellationToken) switch
            {
                RpcError error => error,
                var reply => RpcResult.Success((TReply)reply),
            };
        }

        public Task<Call> NextAsync() => _calls.Reader.ReadAsync().AsTask().WaitAsync(Limit);

        public bool TryNext(out Call call) => _calls.Reader.TryRead(out call!);
    }

    private sealed record Call(QueryOptions Request)
    {
        public TaskCompletionSource<object> Completion { get; } =
            new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void Respond(object response) => Completion.SetResult(response);
    }
}
