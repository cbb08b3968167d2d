using Praetor.Model.Kv;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.Server.Tests.Running;
using Xunit;

namespace Praetor.Server.Tests.Requests;

public sealed class RequestLimitTests
{
    private static readonly KeyRequest Read = new() { Key = "a" };
    private static readonly KvsRequest Write = new()
    {
        Op = KvOp.Set,
        Entry = new DirEntry { Key = "a" },
    };

    [Fact]
    public async Task Requests_above_the_rate_are_rejected_before_they_do_anything()
    {
        await using var server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                RequestLimits = new RequestLimits(RequestLimitMode.Enforcing, ReadRate: 0, WriteRate: -1),
            }
        );
        Assert.True(await server.CallAsync(KvMethods.Apply, Write));

        var rejected = await server.TryAsync(KvMethods.Get, Read);

        Assert.Equal(
            (RpcErrorKind.RateLimited, WellKnownErrors.RateLimited),
            (rejected.Error?.Kind, rejected.Error?.Text)
        );
        Assert.Null((await server.TryAsync(StatusMethods.Ping, new EmptyRequest())).Error);
    }

    [Fact]
    public async Task Rate_limited_write_on_the_leader_gets_the_leader_specific_error()
    {
        await using var server = await RunningServer.StartAsync();
        Assert.True(await server.CallAsync(KvMethods.Apply, Write));
        server.LimitRequests(new RequestLimits(RequestLimitMode.Enforcing, ReadRate: -1, WriteRate: 0));

        var rejected = await server.TryAsync(KvMethods.Apply, Write);

        Assert.Equal(WellKnownErrors.LeaderRateLimited, rejected.Error?.Text);
    }

    [Fact]
    public async Task Permissive_mode_serves_requests_above_the_rate_limit()
    {
        await using var server = await RunningServer.StartAsync(
            RunningServer.Settings with
            {
                RequestLimits = new RequestLimits(RequestLimitMode.Permissive, ReadRate: 0, WriteRate: 0),
            }
        );

        Assert.True(await server.CallAsync(KvMethods.Apply, Write));
    }
}
