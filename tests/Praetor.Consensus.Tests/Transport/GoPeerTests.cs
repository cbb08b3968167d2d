using System.Buffers;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Storage;
using Xunit;
using static Praetor.Consensus.Tests.Log.LogTesting;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>One group with a real HashiCorp Raft node, as leader and as follower.</summary>
public sealed class GoPeerTests
{
    /// <summary>
    /// 1. The Go server founds a group alone and adds two of ours; its entries arrive. 2. It hands over the leadership; ours replicate
    /// to it. 3. Ours hand it back. 4. It restores a snapshot, which ours must install.
    /// </summary>
    [Fact]
    public async Task Leadership_entries_and_snapshots_of_a_Go_server_reach_ours()
    {
        await using var peer = await GoPeer.StartAsync("127.0.13.11", "-expect", "1");
        await UntilAsync(peer, "role", "Leader");
        await using var first = await JoinAsync(peer, "one", "127.0.13.12:8300");
        await using var second = await JoinAsync(peer, "two", "127.0.13.13:8300");
        await peer.PostAsync("/apply", "00aa");
        await peer.PostAsync("/apply", "00bb");
        await HasAsync(first, "00aa", "00bb");
        await HasAsync(second, "00aa", "00bb");

        await peer.PostAsync("/transfer?id=one");
        await TcpGroupTests.UntilAsync(() => first.Node.ServesNewest, () => $"{first.Node.View}");
        var outcome = await first.Node.ProposeAsync(
            new byte[] { 0, 0xcc },
            LogEntryType.Command,
            CancellationToken.None
        );
        Assert.True(outcome.IsApplied);
        await HasAsync(second, "00aa", "00bb", "00cc");
        await TcpGroupTests.UntilAsync(
            () => peer.Entries(1).Contains("00cc", StringComparison.Ordinal),
            () => "the Go server has no entry of our leader"
        );

        var id = new ServerId(peer.State().GetProperty("id").GetString()!);
        Assert.Equal(GroupStatus.Done, await first.Node.TransferLeadershipAsync(id, CancellationToken.None));
        await UntilAsync(peer, "role", "Leader");

        var snapshot = new byte[3_000_000];
        new Random(1).NextBytes(snapshot);
        Convert.FromHexString("81a94c617374496e64657801").CopyTo(snapshot, 0); // {LastIndex: 1}, as Consul's states begin.
        await peer.RestoreAsync(snapshot);
        foreach (var member in (TcpMember[])[first, second])
        {
            await TcpGroupTests.UntilAsync(
                () => member.Raw.Installed.AsSpan().SequenceEqual(snapshot),
                () => $"{member.Server.Id} has {member.Raw.Installed.Length} bytes; {member.Node.View}"
            );
        }
    }

    /// <summary>Our leader founds a group alone, compacts its log, and adds a Go server, which needs the snapshot and the log behind it.</summary>
    [Fact]
    public async Task Go_server_installs_our_snapshot_and_follows()
    {
        await using var leader = NewMember("one", "127.0.13.15:8300");
        await leader.StartAsync();
        await leader.Node.BootstrapAsync(new ServerConfiguration([leader.Server]), CancellationToken.None);
        await TcpGroupTests.UntilAsync(() => leader.Node.ServesNewest, () => $"{leader.Node.View}");
        for (var n = 0; n < 100; n++)
        {
            await leader.Node.ProposeAsync(new byte[] { 0, (byte)n }, LogEntryType.Command, CancellationToken.None);
        }

        await leader.Node.TakeSnapshotAsync(CancellationToken.None);
        await using var peer = await GoPeer.StartAsync("127.0.13.16");
        var id = new ServerId(peer.State().GetProperty("id").GetString()!);
        var added = await leader.Node.PutServerAsync(
            new RaftServer(id, peer.Address, Suffrage.NonVoter),
            CancellationToken.None
        );
        Assert.Equal(GroupStatus.Done, added);
        await leader.Node.ProposeAsync(new byte[] { 0, 0xdd }, LogEntryType.Command, CancellationToken.None);
        await TcpGroupTests.UntilAsync(
            () => peer.Entries(1).Contains("00dd", StringComparison.Ordinal),
            () => $"the Go server has no entry behind our snapshot; {leader.Node.View}"
        );
        Assert.Equal(1, peer.State().GetProperty("snapshotsInstalled").GetInt32());
        Assert.Equal(
            GroupStatus.Done,
            await leader.Node.PutServerAsync(new RaftServer(id, peer.Address, Suffrage.Voter), CancellationToken.None)
        );
    }

    /// <summary>
    /// Bug: HashiCorp Raft commits its own entries up to the leader's commit index, also behind those that the message has compared. After a
    /// probe of ours, it applied the entry of a deposed leader in place of the committed one.
    /// </summary>
    [Fact]
    public async Task Go_server_applies_no_entry_of_a_deposed_leader_after_a_probe()
    {
        await using var peer = await GoPeer.StartAsync("127.0.13.17");
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await using var stream = await new TcpMember.Dialer().DialAsync(peer.Address, patience.Token);
        var replies = new RaftStreamReader(stream);

        await AppendAsync(term: 1, previous: 0, commit: 0, Entry(1, 1, "\0kept"), Entry(2, 1, "\0deposed"));
        await AppendAsync(term: 2, previous: 1, commit: 2);
        await AppendAsync(term: 2, previous: 1, commit: 3, Entry(2, 2, "\0committed"), Entry(3, 2, "\0last"));

        await TcpGroupTests.UntilAsync(() => Applied().Contains("\0last"), () => peer.Entries(1));
        Assert.Equal(["\0kept", "\0committed", "\0last"], Applied());

        async Task AppendAsync(ulong term, ulong previous, ulong commit, params LogEntry[] entries)
        {
            var request = new RaftMessage.AppendEntries(new ServerId("one"), new ServerId("go"), new Term(term))
            {
                Previous = new LogIndex(previous),
                PreviousTerm = new Term(previous),
                Entries = entries,
                LeaderCommit = new LogIndex(commit),
            };
            var bytes = new ArrayBufferWriter<byte>();
            new MessageCodec(request.From, "127.0.13.18:8300").WriteRequest(request, bytes);
            await stream.WriteAsync(bytes.WrittenMemory, patience.Token);
            await replies.ReadFrameAsync(2, patience.Token);
        }

        List<string> Applied() =>
            [
                .. from entry in JsonNode.Parse(peer.Entries(1))?.AsArray() ?? []
                select Encoding.UTF8.GetString(Convert.FromHexString($"{entry["data"]}")),
            ];
    }

    private static TcpMember NewMember(string id, string address) =>
        new(
            id,
            address,
            new MemoryDisk(),
            NullLoggerFactory.Instance,
            options => options with { TrailingLogs = 5 },
            new RawMachine()
        );

    private static async Task<TcpMember> JoinAsync(GoPeer peer, string id, string address)
    {
        var member = NewMember(id, address);
        await member.StartAsync();
        await peer.PostAsync($"/voter?id={id}&address={address}");
        return member;
    }

    private static Task HasAsync(TcpMember member, params string[] entries) =>
        TcpGroupTests.UntilAsync(
            () => member.Raw.Entries.SequenceEqual(entries),
            () => $"{member.Server.Id} has {string.Join(' ', member.Raw.Entries)}; {member.Node.View}"
        );

    private static Task UntilAsync(GoPeer peer, string property, string value) =>
        TcpGroupTests.UntilAsync(
            () => peer.State().GetProperty(property).GetString() == value,
            () => $"{peer.State()}"
        );
}
