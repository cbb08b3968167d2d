using System.Text;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>
/// An operator restores an archive: every server of the cluster gets its state, and writes go on behind it.
/// </summary>
public sealed class RestoreTests
{
    [Theory]
    [InlineData(1, 18410)]
    [InlineData(3, 18420)]
    public async Task All_servers_have_the_restored_state_and_what_is_written_afterwards(int count, int port)
    {
        await using var cluster = await TcpCluster.StartAsync(port, count);
        var leader = await cluster.LeaderAsync();
        await WriteAsync(leader, "a", "b");
        var saved = await leader.Node.TakeSnapshotAsync(CancellationToken.None);
        await using var state = leader.Node.OpenSnapshot(saved);
        var bytes = new byte[saved.Size];
        await state.ReadExactlyAsync(bytes);
        await WriteAsync(leader, "lost", "lost too");

        var before = leader.Node.View.LastLog;
        using (var upload = leader.Node.BeginRestore())
        {
            await upload.State.WriteAsync(bytes);
            await using var written = upload.OpenWritten();
            Assert.Equal(saved.Size, written.Length);
            Assert.Equal(ClusterChangeStatus.Done, await leader.Node.RestoreAsync(upload, saved.Index));
        }

        Assert.True(leader.Node.View.LastLog > before);
        await WriteAsync(leader, "c");
        foreach (var member in cluster.Members)
        {
            await TcpClusterTests.UntilAsync(
                () => member.Node.Applied >= leader.Node.Applied,
                () => $"{member.Server.Id}: {member.Node.View}"
            );
            Assert.Equal(["a", "b", "c"], member.Machine.Commands);
        }
    }

    [Fact]
    public async Task Log_continues_after_the_index_of_the_archive()
    {
        await using var cluster = await TcpCluster.StartAsync(18430, 1);
        var leader = await cluster.LeaderAsync();
        await WriteAsync(leader, "a");
        var saved = await leader.Node.TakeSnapshotAsync(CancellationToken.None);
        using var upload = leader.Node.BeginRestore();
        await using (var state = leader.Node.OpenSnapshot(saved))
        {
            await state.CopyToAsync(upload.State);
        }

        Assert.Equal(ClusterChangeStatus.Done, await leader.Node.RestoreAsync(upload, new LogIndex(5000)));
        Assert.Equal(5002UL, leader.Node.View.LastLog.Value);
    }

    [Fact]
    public async Task Follower_rejects_a_restore_and_keeps_its_state()
    {
        await using var cluster = await TcpCluster.StartAsync(18440, 3);
        var leader = await cluster.LeaderAsync();
        await WriteAsync(leader, "a");
        var follower = cluster.Members.First(member => member != leader);
        using var upload = follower.Node.BeginRestore();
        Assert.Equal(ClusterChangeStatus.NotLeader, await follower.Node.RestoreAsync(upload, default));
        await WriteAsync(leader, "b");
        await TcpClusterTests.UntilAsync(() => follower.Machine.Commands.Count() == 2, () => $"{follower.Node.View}");
    }

    private static async Task WriteAsync(TcpMember leader, params string[] commands)
    {
        foreach (var command in commands)
        {
            var outcome = await leader.Node.ProposeAsync(
                Encoding.UTF8.GetBytes(command),
                LogEntryType.Command,
                CancellationToken.None
            );
            Assert.Equal(ProposeStatus.Applied, outcome.Status);
        }
    }
}
