using Praetor.Model.Kv;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.ServerCalls.Tests;

public sealed class WatchedCallsTests : IRemoteServers
{
    private static readonly ServerAddress Server = new("a", "dc1", "a:8300", UsesTls: false);

    private readonly SimWorld _world = new(1);
    private bool _hasGivenUp;

    [Theory]
    [InlineData("lost", true)]
    [InlineData(null, false)]
    public void Only_a_lost_server_and_no_client_gives_up_the_other_writes(string? fault, bool givesUp)
    {
        _world.Run(
            async () =>
            {
                using var client = new CancellationTokenSource(TimeSpan.FromSeconds(5), _world);
                var write = this.CallWhileCurrentAsync(
                        Server,
                        KvMethods.Apply,
                        new KvsRequest(),
                        () => fault,
                        _world,
                        client.Token
                    )
                    .AsTask();
                await Task.WhenAny(write);
            },
            TimeSpan.FromMinutes(1)
        );

        Assert.Equal(givesUp, _hasGivenUp);
    }

    async ValueTask<RpcResult<TReply>> IRemoteServers.CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        await Task.Delay(TimeSpan.FromHours(1), _world, cancellationToken);
        return RpcError.NoLeader;
    }

    void IRemoteServers.GiveUpWrites(ServerAddress server) => _hasGivenUp = true;
}
