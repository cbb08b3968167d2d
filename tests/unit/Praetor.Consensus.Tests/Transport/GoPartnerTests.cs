using System.Buffers;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus.Core;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Consensus.Tests.Log;
using Praetor.Consensus.Transport;
using Praetor.Foundation.Storage;
using Xunit;

namespace Praetor.Consensus.Tests.Transport;

/// <summary>One cluster with a real HashiCorp Raft node, as leader and as follower.</summary>
[Trait("Needs", "Go")]
public sealed class GoPartnerTests
{
    // {LastIndex: 1}, as Consul's states begin.
    private static readonly byte[] EmptyState = Convert.FromHexString("81a94c617374496e64657801");

    private static readonly MessageCodec OldLeader = new(new ServerId("old"), "127.0.13.18:8300");

    /// <summary>
    /// 1. The Go server founds a cluster alone and adds two of ours; its entries arrive. 2. It hands over the
    /// leadership;
    ///    ours replicate
    /// to it. 3. Ours hand it back. 4. It restores a snapshot, which ours must install.
    /// </summary>
    [Fact]
    public async Task Leadership_entries_and_snapshots_of_a_Go_server_reach_ours()
    {
        await using var peer = await GoPartner.StartAsync("127.0.13.11", "-expect", "1");
        await UntilAsync(peer, "role", "Leader");
        await using var first = await JoinAsync(peer, "one", "127.0.13.12:8300");
        await using var second = await JoinAsync(peer, "two", "127.0.13.13:8300");
        await peer.PostAsync("/apply", "00aa");
        await peer.PostAsync("/apply", "00bb");
        await HasAsync(first, "00aa", "00bb");
        await HasAsync(second, "00aa", "00bb");

        await peer.PostAsync("/transfer?id=one");
        await TcpClusterTests.UntilAsync(() => first.Node.ServesNewest, () => $"{first.Node.View}");
        var outcome = await first.Node.ProposeAsync(
            new byte[] { 0, 0xcc },
            LogEntryType.Command,
            CancellationToken.None
        );
        Assert.True(outcome.IsApplied);
        await HasAsync(second, "00aa", "00bb", "00cc");
        await TcpClusterTests.UntilAsync(
            () => peer.Entries(1).Contains("00cc", StringComparison.Ordinal),
            () => "the Go server has no entry of our leader"
        );

        var id = new ServerId(peer.State().GetProperty("id").GetString()!);
        Assert.Equal(ClusterChangeStatus.Done, await first.Node.TransferLeadershipAsync(id, CancellationToken.None));
        await UntilAsync(peer, "role", "Leader");

        var snapshot = new byte[3_000_000];
        new Random(1).NextBytes(snapshot);
        EmptyState.CopyTo(snapshot, 0);
        await peer.RestoreAsync(snapshot);
        foreach (var member in (TcpMember[])[first, second])
        {
            await TcpClusterTests.UntilAsync(
                () => member.Raw.Installed.AsSpan().SequenceEqual(snapshot),
                () => $"{member.Server.Id} has {member.Raw.Installed.Length} bytes; {member.Node.View}"
            );
        }
    }

    /// <summary>
    /// Our leader founds a cluster alone, compacts its log, and adds a Go server, which needs the snapshot and the log
    /// behind it.
    /// </summary>
    [Fact]
    public async Task Go_server_installs_our_snapshot_and_follows()
    {
        await using var leader = NewMember("one", "127.0.13.15:8300");
        await leader.StartAsync();
        await leader.Node.BootstrapAsync(new ServerConfiguration([leader.Server]), CancellationToken.None);
        await TcpClusterTests.UntilAsync(() => leader.Node.ServesNewest, () => $"{leader.Node.View}");
        for (var n = 0; n < 100; n++)
        {
            await leader.Node.ProposeAsync(new byte[] { 0, (byte)n }, LogEntryType.Command, CancellationToken.None);
        }

        await leader.Node.TakeSnapshotAsync(CancellationToken.None);
        await using var peer = await GoPartner.StartAsync("127.0.13.16");
        var id = new ServerId(peer.State().GetProperty("id").GetString()!);
        var added = await leader.Node.PutServerAsync(
            new RaftServer(id, peer.Address, Suffrage.NonVoter),
            CancellationToken.None
        );
        Assert.Equal(ClusterChangeStatus.Done, added);
        await leader.Node.ProposeAsync(new byte[] { 0, 0xdd }, LogEntryType.Command, CancellationToken.None);
        await TcpClusterTests.UntilAsync(
            () => peer.Entries(1).Contains("00dd", StringComparison.Ordinal),
            () => $"the Go server has no entry behind our snapshot; {leader.Node.View}"
        );
        Assert.Equal(1, peer.State().GetProperty("snapshotsInstalled").GetInt32());
        Assert.Equal(
            ClusterChangeStatus.Done,
            await leader.Node.PutServerAsync(new RaftServer(id, peer.Address, Suffrage.Voter), CancellationToken.None)
        );
    }

    /// <summary>
    /// Bug: HashiCorp Raft commits its own entries up to the leader's commit index, also behind those that the message
    /// has compared. After a probe of ours, it applied the entry of a deposed leader in place of the committed one.
    /// </summary>
    [Fact]
    public async Task Go_server_applies_no_entry_of_a_deposed_leader_after_a_probe()
    {
        await using var peer = await GoPartner.StartAsync("127.0.13.17");

        await AppendAsync(peer.Address, term: 1, previous: 0, commit: 0, [.. Entries(1, 2, term: 1)]);
        await AppendAsync(peer.Address, term: 2, previous: 1, commit: 2, []);
        await AppendAsync(peer.Address, term: 2, previous: 1, commit: 3, [.. Entries(2, 3, term: 2)]);

        await TcpClusterTests.UntilAsync(() => AppliedTerms(peer).Count == 3, () => peer.Entries(1));
        Assert.Equal([1, 2, 2], AppliedTerms(peer));
    }

    /// <summary>
    /// Bug: the Go server has a snapshot at 100, and its log matches ours up to 105. Our leader's search skipped these
    /// five entries, and the server rejects every probe below them.
    /// </summary>
    [Fact]
    public async Task Go_server_whose_log_conflicts_soon_after_its_snapshot_catches_up()
    {
        await using var peer = await GoPartner.StartAsync("127.0.13.19");
        await using var leader = NewMember("one", "127.0.13.20:8300");
        await leader.StartAsync();
        var id = new ServerId(peer.State().GetProperty("id").GetString()!);
        var raftPeers = new ServerConfiguration([leader.Server, new RaftServer(id, peer.Address, Suffrage.NonVoter)]);
        var snapshot = new ArrayBufferWriter<byte>();
        var mark = new SnapshotMark(new LogIndex(100), new Term(1), raftPeers, new LogIndex(1));
        OldLeader.WriteSnapshotHead(
            mark,
            new SnapshotSend(new ServerId("follower"), mark.Term),
            EmptyState.Length,
            snapshot
        );
        snapshot.Write(EmptyState);
        await SendAsync(peer.Address, snapshot.WrittenMemory);
        await AppendAsync(
            peer.Address,
            2,
            previous: 100,
            commit: 100,
            [.. Entries(101, 105, 1), .. Entries(106, 300, 2)]
        );

        LogEntry[] log = [ConfigurationCodec.FirstEntry(raftPeers), .. Entries(2, 200, term: 1)];
        await AppendAsync(leader.Server.Address, term: 2, previous: 0, commit: 100, log);

        await TcpClusterTests.UntilAsync(() => AppliedTerms(peer).Count == 100, () => $"{peer.State()}");
        Assert.All(AppliedTerms(peer), static term => Assert.Equal(1, term));
    }

    /// <summary>Sends entries as a leader that is gone afterwards. The previous entry is of term 1.</summary>
    private static Task AppendAsync(string address, ulong term, ulong previous, ulong commit, LogEntry[] entries)
    {
        var request = new ArrayBufferWriter<byte>();
        OldLeader.WriteRequest(
            new RaftMessage.AppendEntries(new ServerId("old"), new ServerId("any"), new Term(term))
            {
                Previous = new LogIndex(previous),
                PreviousTerm = new Term(Math.Min(previous, 1)),
                Entries = entries,
                LeaderCommit = new LogIndex(commit),
            },
            request
        );
        return SendAsync(address, request.WrittenMemory);
    }

    private static async Task SendAsync(string address, ReadOnlyMemory<byte> request)
    {
        using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await using var stream = await new TcpMember.Dialer().DialAsync(address, timeout.Token);
        await stream.WriteAsync(request, timeout.Token);
        await new RaftStreamReader(stream).ReadFrameAsync(2, timeout.Token);
    }

    private static IEnumerable<LogEntry> Entries(int first, int last, ulong term) =>
        Enumerable.Range(first, last - first + 1).Select(index => LogTesting.Entry((ulong)index, term, "\0"));

    private static List<int> AppliedTerms(GoPartner peer) =>
        [.. from entry in JsonNode.Parse(peer.Entries(1))?.AsArray() ?? [] select (int)entry["term"]!];

    private static TcpMember NewMember(string id, string address) =>
        new(
            id,
            address,
            new MemoryDisk(),
            NullLoggerFactory.Instance,
            options => options with { TrailingLogs = 5 },
            new RawMachine()
        );

    private static async Task<TcpMember> JoinAsync(GoPartner peer, string id, string address)
    {
        var member = NewMember(id, address);
        await member.StartAsync();
        await peer.PostAsync($"/voter?id={id}&address={address}");
        return member;
    }

    private static Task HasAsync(TcpMember member, params string[] entries) =>
        TcpClusterTests.UntilAsync(
            () => member.Raw.Entries.SequenceEqual(entries),
            () => $"{member.Server.Id} has {string.Join(' ', member.Raw.Entries)}; {member.Node.View}"
        );

    private static Task UntilAsync(GoPartner peer, string property, string value) =>
        TcpClusterTests.UntilAsync(
            () => peer.State().GetProperty(property).GetString() == value,
            () => $"{peer.State()}"
        );
}
