using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Praetor.TestKit;
using Praetor.TestKit.Storage;
using Xunit;
using static Praetor.Consensus.Tests.Log.LogTesting;

namespace Praetor.Consensus.Tests.Log;

/// <summary>
/// A leader's snapshot of term 3 replaces a restore at index 500 of term 2 that was never committed, with the entries
/// behind it.
/// </summary>
public sealed class ReplacedRestoreTests
{
    /// <summary>
    /// Goal: the server starts from the leader's snapshot wherever the power fails. Method: it fails at each change of
    /// the disk in turn.
    /// </summary>
    [Theory]
    [InlineData(7)]
    [InlineData(500)]
    [InlineData(510)]
    public async Task Log_resumes_after_the_new_snapshot_despite_a_crash_at_any_step(ulong index)
    {
        for (var run = 0; run < 80; run++)
        {
            var disk = new SimDisk(new Random(TestSeeds.Shift(run)));
            var open = await OpenAsync(disk);
            await StoreAsync(open, 500, term: 2);
            await open.PerformAsync(new LogOperation.Reset(new(500), new(2)));
            await open.AppendAsync(Enumerable.Range(501, 20).Select(static it => Entry((ulong)it, term: 2)));
            await open.Mark.SaveAsync();
            await StoreAsync(open, index, term: 3);

            disk.ChangesUntilPowerFails = run % 40;
            await Record.ExceptionAsync(async () =>
                await open.PerformAsync(new LogOperation.Reset(new(index), new(3)))
            );
            disk.Crash();

            using (var again = await OpenAsync(disk))
            {
                await again.AppendAsync(Entry(index + 1, term: 3));
            }

            using var last = await OpenAsync(disk);
            Assert.Equal((index, 3UL), (last.Recovered.Snapshot.Index.Value, last.Recovered.Snapshot.Term.Value));
            Assert.Equal((index + 1, 3UL), (last.Recovered.Tail.Last.Value, last.Recovered.Tail.LastTerm.Value));
        }
    }

    /// <summary>A start would fall back on it if the newer one were damaged.</summary>
    [Fact]
    public async Task Snapshot_of_a_later_term_replaces_a_restored_snapshot_with_a_higher_index()
    {
        using var open = await OpenAsync(new MemoryDisk());
        await StoreAsync(open, 500, term: 2);
        await StoreAsync(open, 7, term: 3);

        Assert.Equal(new LogIndex(7), Assert.Single(open.Snapshots.List()).Index);
    }

    private static async Task StoreAsync(RaftDisk open, ulong index, ulong term)
    {
        var raftPeers = new ServerConfiguration([new(new ServerId("a"), "a:8300", Suffrage.Voter)]);
        using var writer = open.Snapshots.Create(
            new SnapshotMark(new(index), new(term), raftPeers, new(1)),
            DateTimeOffset.UnixEpoch
        );
        await writer.CompleteAsync();
    }
}
