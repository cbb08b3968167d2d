using Praetor.Acl.Tokens;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Praetor.Server;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

public sealed class RestartedServerTests
{
    /// <summary>Bug: it responded from its snapshot, so DNS denied services that were registered after that.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Server_responds_to_stale_reads_only_when_it_has_applied_its_log(bool hasAccessControl) =>
        AclDatacenter.Run(
            async servers =>
            {
                await SaveAsync(Assert.IsType<PraetorServer>(servers.Leader.Running?.Server));
                var write = new KvsRequest
                {
                    Op = KvOp.Set,
                    Entry = new DirEntry { Key = "a" },
                };
                await servers.CallAsync(KvMethods.Apply, write);
                var read = new KeyRequest
                {
                    Key = "a",
                    AllowStale = true,
                    Token = AclDatacenter.Management,
                };

                var alone = await servers.RestartLeaderAloneAsync();

                Assert.Equal(RpcError.NoLeader, (await alone.Link.CallAsync(KvMethods.Get, read, default)).Error);
                // An operator needs this to recover from the outage.
                await SaveAsync(alone);

                await servers.World.Slots.First(slot => slot.Running is null).StartAsync();
                await servers.World.UntilAsync(
                    "the server responds",
                    async () =>
                    {
                        var result = await alone.Link.CallAsync(KvMethods.Get, read, default);
                        Assert.True(result.Error is not null || result.Value.Entries is [_]);
                        return result.Error is null;
                    }
                );
            },
            hasAccessControl ? AclDatacenter.Settings : new AclSettings()
        );

    private static async Task SaveAsync(PraetorServer server)
    {
        var saved = await server.Snapshots.SaveAsync(
            new() { Token = AclDatacenter.Management, AllowStale = true },
            default
        );
        Assert.Null(saved.Error);
        await saved.Value.DisposeAsync();
    }
}
