using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Leaves;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Signing;
using Praetor.Foundation.Wire;
using Praetor.Model.Mesh;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Signing;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Tokens;
using Xunit;

namespace Praetor.Agent.Tests.Leaves;

/// <summary>
/// When the agent has a leaf signed, in simulated time. The test is the servers, whose leaves live for 100 minutes.
/// </summary>
public sealed class LeafCacheTests : IServerLink, IDisposable
{
    private readonly SimWorld _world = new(1);
    private readonly SimulatedIssuer _issuer = new();
    private readonly LogRecorder _log = new();
    private readonly LeafCache _cache;
    private TimeSpan _leaderAhead;
    private string _signingKey;
    private string[] _rootIds = ["first"];
    private ulong _rootsIndex = 1;
    private ulong _signed;
    private int _rejected;
    private RpcError? _rejection;

    public LeafCacheTests()
    {
        var jitter = new Jitter(new Random(1));
        _signingKey = _issuer.NewKey("ec", 256);
        _cache = new LeafCache(
            new LeafSource(this, _issuer, "dc1", _world, jitter),
            OpenTokens.Resolver(this, _world),
            _world,
            jitter,
            _log.CreateLogger<LeafCache>()
        )
        {
            MemoryBytes = 1 << 20,
        };
    }

    [Theory]
    [InlineData(7, true)]
    [InlineData(8, false)]
    public void Leaf_cache_holds_eight_certificates_for_each_MiB_of_memory(int others, bool isKept) =>
        Run(async () =>
        {
            var first = await IndexAsync();
            for (var other = 0; other < others; other++)
            {
                await _cache.ReadAsync(new LeafQuery { Service = $"s{other}", Token = "" }, default);
            }

            Assert.Equal(isKept, first == await IndexAsync());
        });

    [Fact]
    public void Concurrent_callers_share_one_leaf_certificate() =>
        Run(async () =>
        {
            var (first, second) = (IndexAsync(), IndexAsync());
            Assert.Equal((1UL, 1UL, 1UL), (await first, await second, await IndexAsync()));
        });

    [Fact]
    public void Blocking_query_gets_a_new_leaf_certificate_after_60_to_90_percent_of_its_lifetime() =>
        Run(async () =>
        {
            var first = await IndexAsync();
            while (await IndexAsync(first) == first) { }

            Assert.InRange(_world.Now.TotalMinutes, 60, 90.1);
        });

    [Fact]
    public void Leaf_certificate_is_not_renewed_without_a_caller() =>
        Run(async () =>
        {
            await IndexAsync();
            await Task.Delay(TimeSpan.FromMinutes(95), _world);
            Assert.Equal((1UL, 2UL), (_signed, await IndexAsync()));
        });

    [Fact]
    public void Rotation_reaches_a_waiting_caller_within_30_seconds() =>
        Run(async () =>
        {
            var waiting = IndexAsync(await IndexAsync());
            (_signingKey, _rootsIndex) = (_issuer.NewKey("ec", 256), 2);
            Assert.Equal(2UL, await waiting);
            Assert.InRange(_world.Now.TotalSeconds, 0, 32);
        });

    /// <summary>
    /// Bug: after the restore of a snapshot from before two rotations, sidecars kept leaves that no peer trusted for up
    /// to 30 s.
    /// </summary>
    [Theory]
    [InlineData("restored", true)]
    [InlineData("second first", false)]
    public void Leaf_certificates_are_replaced_at_once_only_if_their_root_is_gone(string rootIds, bool isAtOnce) =>
        Run(async () =>
        {
            string[] services = ["a", "b", "c", "d", "e"];
            var waiting = new List<Task<ulong>>();
            foreach (var service in services)
            {
                waiting.Add(IndexAsync(await IndexAsync(service: service), service));
            }

            (_signingKey, _rootIds) = (_issuer.NewKey("ec", 256), rootIds.Split(' '));
            await Task.WhenAll(waiting);
            Assert.Equal(isAtOnce, _world.Now < TimeSpan.FromSeconds(2));
        });

    [Fact]
    public void Leaf_certificate_whose_root_is_gone_is_requested_again_within_seconds_at_the_signing_limit() =>
        Run(async () =>
        {
            var waiting = IndexAsync(await IndexAsync());
            (_signingKey, _rootIds) = (_issuer.NewKey("ec", 256), ["restored"]);
            _rejection = new RpcError(RpcErrorCode.ServerRateLimited, WellKnownErrors.RateLimited);
            await Task.Delay(TimeSpan.FromSeconds(60), _world);
            _rejection = null;

            Assert.Equal(2UL, await waiting);
            Assert.InRange(_world.Now.TotalSeconds, 60, 65);
            Assert.InRange(_rejected, 15, 30);
        });

    [Fact]
    public void Restored_roots_with_the_same_index_replace_the_leaf_certificate() =>
        Run(async () =>
        {
            var waiting = IndexAsync(await IndexAsync());
            _signingKey = _issuer.NewKey("ec", 256);
            Assert.Equal(2UL, await waiting);
        });

    [Fact]
    public void Leaf_certificate_with_additional_names_is_cached_separately() =>
        Run(async () =>
        {
            var query = new LeafQuery
            {
                Service = "web",
                Token = "",
                DnsNames = ["*.ingress.consul", "shop.example:8443", "shop.example"],
                Addresses = [IPAddress.Loopback],
            };
            var leaf = (await _cache.ReadAsync(query, default)).Result.Value;
            var names = _issuer.GetDetails(leaf.CertPEM).Names;
            Assert.Equal(["*.ingress.consul", "shop.example", "127.0.0.1"], names.Dns.Concat(names.Addresses));
            Assert.Equal(2UL, await IndexAsync());
            Assert.Same(
                leaf,
                (await _cache.ReadAsync(query with { DnsNames = [.. query.DnsNames] }, default)).Result.Value
            );
        });

    [Fact]
    public void Other_change_of_the_roots_keeps_the_leaf_certificate() =>
        Run(async () =>
        {
            var waiting = IndexAsync(await IndexAsync());
            _rootsIndex = 2;
            Assert.Equal(1UL, await waiting);
        });

    [Fact]
    public void Leaf_certificate_is_served_through_an_outage_until_it_expires() =>
        Run(async () =>
        {
            await IndexAsync();
            _rejection = RpcError.NoLeader;
            await Task.Delay(TimeSpan.FromMinutes(95), _world);
            Assert.Equal((1UL, 1UL, 1), (await IndexAsync(), await IndexAsync(), _rejected));

            await Task.Delay(TimeSpan.FromMinutes(6), _world);
            Assert.Equal(
                _rejection,
                (await _cache.ReadAsync(new LeafQuery { Service = "web", Token = "" }, default)).Result.Error
            );
        });

    /// <summary>Bug: the status was green until the certificates had expired.</summary>
    [Theory]
    [InlineData(RpcErrorCode.NotReady, 0, true)]
    [InlineData(RpcErrorCode.Invalid, 0, true)]
    [InlineData(RpcErrorCode.NotReady, 200, false)]
    [InlineData(RpcErrorCode.RateLimited, 40, false)]
    [InlineData(RpcErrorCode.RateLimited, 50, true)]
    [InlineData(RpcErrorCode.NoLeader, 50, false)]
    [InlineData(RpcErrorCode.ServerUnreachable, 50, false)]
    public void Failed_renewal_is_a_problem_until_the_CA_signs(RpcErrorCode code, int seconds, bool isProblem) =>
        Run(async () =>
        {
            await IndexAsync();
            _rejection = new RpcError(code, "sealed");
            await Task.Delay(TimeSpan.FromMinutes(95), _world);
            await IndexAsync();
            await Task.Delay(TimeSpan.FromSeconds(seconds), _world);
            Assert.Equal(isProblem, _cache.Failures.FindProblem() is { Reason: "sealed", Expires.IsZero: false });

            _rejection = null;
            await IndexAsync(known: 1);
            Assert.Null(_cache.Failures.FindProblem());
        });

    [Theory]
    [InlineData(RpcErrorCode.NotReady, true)]
    [InlineData(RpcErrorCode.Invalid, false)]
    [InlineData(RpcErrorCode.PermissionDenied, false)]
    public void Bad_request_of_a_client_is_not_a_problem_of_the_CA(RpcErrorCode code, bool isProblem) =>
        Run(async () =>
        {
            _rejection = new RpcError(code, "rejected");
            await _cache.ReadAsync(new LeafQuery { Service = "web", Token = "" }, default);
            Assert.Equal(isProblem, _cache.Failures.FindProblem() is not null);
        });

    [Theory]
    [InlineData(-120)]
    [InlineData(120)]
    public void Clock_skew_is_logged_and_causes_no_tight_loop_of_signing_requests(int leaderAheadMinutes) =>
        Run(async () =>
        {
            _leaderAhead = TimeSpan.FromMinutes(leaderAheadMinutes);
            await IndexAsync(await IndexAsync());
            Assert.True(_world.Now >= TimeSpan.FromSeconds(30));
            Assert.Contains(_log.Lines, static line => line.Text.Contains("clock", StringComparison.Ordinal));
        });

    [Fact]
    public void Leaf_certificate_is_kept_until_it_becomes_valid_while_the_leaders_clock_stays_ahead() =>
        Run(async () =>
        {
            _leaderAhead = TimeSpan.FromMinutes(5);
            var first = await IndexAsync();
            for (var read = 0; read < 60; read++)
            {
                await Task.Delay(TimeSpan.FromSeconds(7), _world);
                Assert.Equal(first, await IndexAsync());
            }
        });

    /// <summary>
    /// Bug: a leaf that was signed while the leader's clock was an hour ahead was served until its renewal.
    /// </summary>
    [Fact]
    public void Leaf_certificate_that_is_not_valid_yet_is_replaced_after_30_seconds() =>
        Run(async () =>
        {
            _leaderAhead = TimeSpan.FromHours(1);
            var early = await IndexAsync();
            _leaderAhead = TimeSpan.Zero;

            Assert.Equal(2UL, await IndexAsync(early));
            Assert.InRange(_world.Now.TotalSeconds, 30, 31);
        });

    public void Dispose() => _log.Dispose();

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        await Task.Delay(TimeSpan.FromMilliseconds(1), _world, cancellationToken);
        if (request is CASignRequest sign)
        {
            _rejected += _rejection is null ? 0 : 1;
            return _rejection ?? RpcResult.Success((TReply)(object)Sign(_issuer.ParseRequest(sign.CSR)));
        }

        var root = new CARoot
        {
            ID = _rootIds[0],
            Active = true,
            SigningKeyID = _issuer.DerivePublicKey(_signingKey).Encoded,
        };
        return (TReply)
            (object)
                new IndexedCARoots
                {
                    Index = _rootsIndex,
                    TrustDomain = "a.consul",
                    Roots = [root, .. _rootIds.Skip(1).Select(static id => new CARoot { ID = id })],
                };
    }

    private IssuedCert Sign(SigningRequest request)
    {
        var now = _world.GetUtcNow() + _leaderAhead;
        var terms = new CertificateTerms(++_signed, now, now.AddMinutes(100));
        return new IssuedCert
        {
            CertPEM = _issuer.Sign(
                new(CertificateRole.Leaf, request.Key, request.Names, terms),
                new Signer(_signingKey, null)
            ),
            ValidAfter = GoTime.From(terms.NotBefore),
            ValidBefore = GoTime.From(terms.NotAfter),
            ModifyIndex = _signed,
        };
    }

    private async Task<ulong> IndexAsync(ulong known = 0, string service = "web") => (
            await _cache.ReadAsync(
                new LeafQuery
                {
                    Service = service,
                    Token = "",
                    Index = known,
                },
                default
            )
        ).Result.Value.ModifyIndex;

    private void Run(Func<Task> test) =>
        _world.Run(
            async () =>
            {
                using var stop = new CancellationTokenSource();
                var running = _cache.RunAsync(stop.Token);
                await test();
                Assert.False(running.IsCompleted);
                stop.Cancel();
            },
            TimeSpan.FromDays(1)
        );
}
