using Praetor.Acl.Tokens;
using Praetor.Foundation.Text;
using Praetor.Model.Kv;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.TestKit.Tests.Servers;

public sealed class OtherDatacenterTests
{
    /// <summary>
    /// Bug: a fault of the WAN pool alone, such as a closed port 8302, stopped all requests to the datacenter.
    /// </summary>
    [Fact]
    public void Servers_that_gossip_reports_as_failed_are_called_as_long_as_they_respond() =>
        AclDatacenter.Run(
            async (here, there) =>
            {
                var write = new KvsRequest
                {
                    Datacenter = "dc2",
                    Op = KvOp.Set,
                    Entry = new DirEntry { Key = "a" },
                };
                await here.World.UntilAsync(
                    "the datacenters have joined",
                    async () => (await here.TryAsync(KvMethods.Apply, write)).Error is null
                );

                foreach (var slot in here.World.Slots.Where(static slot => slot.Datacenter == "dc2"))
                {
                    await (slot.Running?.StopWanGossipAsync() ?? Task.CompletedTask);
                }

                // It waits from before the failure is detected until long after.
                var query = new KeyRequest
                {
                    Datacenter = "dc2",
                    Key = "a",
                    MinQueryIndex = 1_000_000,
                    MaxQueryTime = GoDuration.FromSeconds(120),
                };
                await here.CallAsync(KvMethods.Get, query);
                await here.CallAsync(KvMethods.Apply, write);

                // Bug: a snapshot, whose reply may take minutes, waited an hour for a server that hangs and is known as
                // failed.
                var snapshot = await here.Follower.Snapshots.SaveAsync(
                    new() { Datacenter = "dc2" },
                    CancellationToken.None
                );
                Assert.Equal(WellKnownErrors.DatacenterUnreachable, snapshot.Error?.Text);

                there.CutOff(true);
                await here.RejectsAsync(KvMethods.Apply, write, WellKnownErrors.DatacenterUnreachable);
            },
            new AclSettings()
        );
}
