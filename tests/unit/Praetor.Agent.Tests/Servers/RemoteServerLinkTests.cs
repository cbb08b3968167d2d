using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent.Servers;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Events;
using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.TestKit.Logging;
using Praetor.TestKit.Pools;
using Praetor.TestKit.Servers;
using Xunit;

namespace Praetor.Agent.Tests.Servers;

/// <summary>How a client agent calls its servers.</summary>
public sealed class RemoteServerLinkTests
{
    public static TheoryData<RpcErrorCode> Codes => [.. Enum.GetValues<RpcErrorCode>()];

    [Theory]
    [MemberData(nameof(Codes))]
    public void Error_code_decides_whether_a_read_and_a_write_are_sent_again(RpcErrorCode code)
    {
        var expected = ResendTable.Rows[code].ByClientAgent;
        // The text alone would allow every call to be sent again.
        var error = new RpcError(code, WellKnownErrors.NoLeader);

        Assert.Equal(expected != Resent.Nothing, IsSentAgain(KvMethods.Get, new(), error));
        Assert.Equal(expected == Resent.ReadsAndWrites, IsSentAgain(KvMethods.Apply, new(), error));
        Assert.False(IsSentAgain(KvMethods.Get, new(), error.ToForwarded()));
    }

    /// <summary>Bug: both methods counted as reads, because their requests have the fields of a query.</summary>
    [Fact]
    public void User_event_and_acl_bootstrap_are_not_sent_again_after_a_broken_connection()
    {
        var broken = new RpcError(RpcErrorCode.Interrupted, "EOF");

        Assert.False(IsSentAgain(EventMethods.Fire, new(), broken));
        Assert.False(IsSentAgain(AclMethods.BootstrapTokens, new(), broken));
    }

    /// <summary>Bug: an agent that every server rejected wrote the same warning five times a second.</summary>
    [Fact]
    public void Servers_that_reject_every_call_cost_one_log_line_in_ten_seconds()
    {
        var world = new PoolWorld(seed: 7);
        world.Run(async pools =>
        {
            var server = pools.Start(1, options => options with { Member = options.Member with { Tags = Tags() } });
            using var log = new LogRecorder();
            var servers = new RejectingServers(new RpcError(RpcErrorCode.Interrupted, "refused"));
            using var link = new RemoteServerLink(
                server.Pool,
                servers,
                TimeSpan.FromSeconds(25),
                new Random(1),
                pools.World,
                meters: null,
                log.CreateLogger<RemoteServerLink>()
            );
            link.MembersChanged();

            var result = await link.CallAsync(KvMethods.Get, new KeyRequest(), CancellationToken.None);

            Assert.Equal("rpc error making call: refused", result.Error?.Text);
            Assert.InRange(servers.Calls, 20, 1000);
            Assert.Equal(3, log.Lines.Count);
            Assert.All(log.Lines, static line => Assert.Contains("error=refused", line.Text, StringComparison.Ordinal));
        });
    }

    /// <summary>
    /// A server that rejects a call for its rate limit has done nothing, and another one may have less to do.
    /// </summary>
    [Fact]
    public void A_request_above_the_limit_of_a_server_is_sent_again()
    {
        var world = new PoolWorld(seed: 7);
        world.Run(async pools =>
        {
            var server = pools.Start(1, options => options with { Member = options.Member with { Tags = Tags() } });
            using var log = new LogRecorder();
            var servers = new RejectingServers(
                new RpcError(RpcErrorCode.ServerRateLimited, WellKnownErrors.RateLimited)
            );
            using var link = new RemoteServerLink(
                server.Pool,
                servers,
                TimeSpan.FromSeconds(7),
                new Random(1),
                pools.World,
                meters: null,
                log.CreateLogger<RemoteServerLink>()
            );
            link.MembersChanged();
            var write = new KvsRequest { Entry = new DirEntry { Key = "a" } };

            var result = await link.CallAsync(KvMethods.Apply, write, CancellationToken.None);

            Assert.Equal(RpcErrorKind.RateLimited, result.Error?.Kind);
            Assert.True(servers.Calls > 1);

            link.LimitCalls(0, 1);
            var calls = servers.Calls;
            await link.CallAsync(KvMethods.Apply, write, CancellationToken.None);
            Assert.True(servers.Calls > calls);
            calls = servers.Calls;
            result = await link.CallAsync(KvMethods.Apply, write, CancellationToken.None);
            Assert.Equal(WellKnownErrors.CallsRateLimited, result.Error?.Text);
            Assert.Equal(calls, servers.Calls);
        });
    }

    /// <summary>
    /// Bug: an agent that had not joined yet responded to DNS and HTTP after seven seconds; resolvers give up before.
    /// </summary>
    [Fact]
    public void A_call_without_any_known_server_fails_at_once()
    {
        var world = new PoolWorld();
        world.Run(async pools =>
        {
            using var link = new RemoteServerLink(
                pools.Start(1).Pool,
                new RejectingServers(new RpcError(RpcErrorCode.Interrupted, "refused")),
                TimeSpan.FromSeconds(7),
                new Random(1),
                pools.World,
                meters: null,
                NullLogger<RemoteServerLink>.Instance
            );
            link.MembersChanged();
            var started = pools.World.Now;

            var result = await link.CallAsync(KvMethods.Get, new KeyRequest(), CancellationToken.None);

            Assert.Equal("No known Consul servers", result.Error?.Text);
            Assert.Equal(started, pools.World.Now);
        });
    }

    [Fact]
    public void Agent_rotates_through_all_servers_and_uses_each_for_at_least_two_minutes()
    {
        var world = new PoolWorld(seed: 7);
        world.Run(async pools =>
        {
            var members = await pools.StartPoolAsync(
                3,
                options => options with { Member = options.Member with { Tags = Tags() } }
            );
            // An error of the request is no reason to call another server.
            var servers = new RejectingServers(RpcError.Invalid("refused"));
            using var link = new RemoteServerLink(
                members[0].Pool,
                servers,
                TimeSpan.FromSeconds(7),
                new Random(1),
                pools.World,
                meters: null,
                NullLogger<RemoteServerLink>.Instance
            );
            link.MembersChanged();
            members[0].Run("server-choice", link.RunAsync);

            var called = new List<string>();
            for (var minute = 0; minute < 60; minute++)
            {
                await link.CallAsync(KvMethods.Get, new KeyRequest(), CancellationToken.None);
                called.Add(servers.LastCalled);
                await pools.PassAsync(TimeSpan.FromMinutes(1));
            }

            Assert.Equal(3, called.Distinct().Count());
            var moves = Enumerable
                .Range(1, called.Count - 1)
                .Where(minute => called[minute] != called[minute - 1])
                .ToList();
            Assert.DoesNotContain(moves, minute => moves.Contains(minute + 1));
        });
    }

    /// <summary>Bug: an agent kept its calls and subscriptions at a follower with a full disk.</summary>
    [Theory]
    [InlineData(21, true, "", true)]
    [InlineData(21, true, "dc1", true)]
    // The leader may have frozen.
    [InlineData(19, true, "", false)]
    [InlineData(21, true, "dc2", false)]
    // During an election all servers are equally old.
    [InlineData(21, false, "", false)]
    public void Agent_leaves_a_server_that_has_fallen_behind_its_leader(
        int ageSeconds,
        bool knowsLeader,
        string datacenter,
        bool leaves
    ) =>
        new PoolWorld(seed: 7).Run(async pools =>
        {
            var members = await pools.StartPoolAsync(
                3,
                options => options with { Member = options.Member with { Tags = Tags() } }
            );
            var reply = new IndexedDirEntries
            {
                LastContact = GoDuration.FromSeconds(ageSeconds),
                KnownLeader = knowsLeader,
            };
            using var link = new RemoteServerLink(
                members[0].Pool,
                new RespondingServers(reply),
                TimeSpan.FromSeconds(7),
                new Random(1),
                pools.World,
                meters: null,
                NullLogger<RemoteServerLink>.Instance
            );
            link.MembersChanged();
            members[0].Run("probes", link.RunProbesAsync);
            var first = link.Servers[0];

            var read = new KeyRequest { AllowStale = true, Datacenter = datacenter };
            await link.CallAsync(KvMethods.Get, read, CancellationToken.None);
            await pools.PassAsync(TimeSpan.FromSeconds(4));

            Assert.Equal((leaves, leaves), (link.Current() != first, !link.UsableServers.Contains(first)));
        });

    internal static SortedList<string, string> Tags() =>
        new(StringComparer.Ordinal)
        {
            ["role"] = "consul",
            ["dc"] = "dc1",
            ["port"] = "8300",
            ["id"] = "0d9a5a5c-0000-0000-0000-000000000001",
        };

    private static bool IsSentAgain<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        RpcError error
    )
    {
        var servers = new RejectingServers(error);
        new PoolWorld(seed: 7).Run(async pools =>
        {
            var server = pools.Start(1, options => options with { Member = options.Member with { Tags = Tags() } });
            using var link = new RemoteServerLink(
                server.Pool,
                servers,
                TimeSpan.FromSeconds(7),
                new Random(1),
                pools.World,
                meters: null,
                NullLogger<RemoteServerLink>.Instance
            );
            link.MembersChanged();

            var result = await link.CallAsync(method, request, CancellationToken.None);

            Assert.Equal(error.Code, result.Error?.Code);
        });
        return servers.Calls > 1;
    }

    private sealed class RespondingServers(object reply) : IRemoteServers
    {
        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            ServerAddress server,
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        ) => ValueTask.FromResult(RpcResult.Success(reply is TReply read ? read : (TReply)(object)"10.0.0.9:8300"));
    }

    private sealed class RejectingServers(RpcError error) : IRemoteServers
    {
        public int Calls { get; private set; }

        public string LastCalled { get; private set; } = "";

        public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
            ServerAddress server,
            RpcMethod<TRequest, TReply> method,
            TRequest request,
            CancellationToken cancellationToken
        )
        {
            Calls++;
            LastCalled = server.Name;
            return ValueTask.FromResult<RpcResult<TReply>>(error);
        }
    }
}
