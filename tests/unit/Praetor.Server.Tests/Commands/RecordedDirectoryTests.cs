using System.Buffers.Binary;
using System.Formats.Tar;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus;
using Praetor.Consensus.Conversion;
using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;
using Praetor.Server.Commands;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.Server.Tests.Commands;

/// <summary>Converts the data directories of a real Consul 1.16.4, from tests/recordings/data-directories.</summary>
public sealed class RecordedDirectoryTests : IDisposable
{
    private readonly MemoryDisk _disk = new();
    private readonly ManualClock _clock = new();
    private readonly ServerMetrics _metrics = new(meters: null, "dc1", new ManualClock());

    public void Dispose() => _metrics.Dispose();

    [Theory]
    [InlineData("boltdb-single", 3, 143, 2574, true)]
    [InlineData("boltdb-restored", 2, 145, 524, true)]
    [InlineData("boltdb-three", 3, 151, 301, true)]
    [InlineData("wal-single", 3, 143, 2588, true)]
    [InlineData("wal-restored", 2, 146, 523, true)]
    [InlineData("wal-three", 3, 152, 305, true)]
    [InlineData("wal-torn", 3, 144, 519, true)]
    [InlineData("wal-truncated", 3, 288, 310, false)]
    public async Task Server_keeps_its_term_vote_snapshot_and_log(
        string name,
        int term,
        int snapshot,
        int last,
        bool hasVoted
    )
    {
        var state = CreateState(quotaBytes: 0);
        await using var node = await StartAsync(await ConvertAsync(name, "n1"), state);

        Assert.Equal($"{term} {snapshot} {last}", $"{node.Term} {node.Applied} {node.View.LastLog}");
        using var file = _disk.OpenRead("n1/data/raft/term");
        var voteLength = new byte[4];
        file.ReadAt(16, voteLength);
        Assert.Equal(hasVoted, BinaryPrimitives.ReadInt32LittleEndian(voteLength) > 0);

        foreach (var entry in node.UnappliedEntries().Where(static it => it.Type == LogEntryType.Command))
        {
            state.Apply(entry);
        }

        state.BatchApplied(node.View.LastLog);
        var expected = JsonNode.Parse(ReadText("expected.json"))!["reads"]!["/v1/kv/?recurse"]!.AsArray();
        var stored = state.Store.View().KvList(null, "").Value;
        Assert.Equal(
            expected.Select(static it => $"{it!["Key"]} {it["ModifyIndex"]} {it["Session"]} {it["Value"]}"),
            stored.Select(static it => $"{it.Key} {it.ModifyIndex} {it.Session} {Shorten(it.Value)}")
        );
    }

    [Theory]
    [InlineData("boltdb-three", 277)]
    [InlineData("wal-three", 281)]
    public async Task Uncommitted_entries_are_kept_and_not_applied(string name, int last)
    {
        await using var node = await StartAsync(await ConvertAsync(name, "n3"), CreateState(quotaBytes: 0));

        Assert.Equal((ulong)last, node.View.LastLog.Value);
        Assert.Equal(node.View.Snapshot, node.Applied);
    }

    /// <summary>The snapshot exceeds the first quota, and only the log exceeds the second one.</summary>
    [Theory]
    [InlineData(1 << 20)]
    [InlineData(3 << 20)]
    public async Task State_over_the_quota_is_not_converted(int quotaBytes)
    {
        var failure = await Assert.ThrowsAsync<StorageException>(() => ConvertAsync("wal-single", "n1", quotaBytes));

        Assert.Contains("Give the server more memory", failure.Message, StringComparison.Ordinal);
        Assert.Equal(["peers.info", "snapshots", "wal"], _disk.List("n1/data/raft"));
    }

    /// <summary>The last command is a KV write with <c>{DirEnt: {Namespace: "a"}}</c>.</summary>
    [Theory]
    [InlineData("4080")]
    [InlineData("c080")]
    [InlineData("0281a6446972456e7481a94e616d657370616365a161")]
    public void Command_of_Consul_Enterprise_fails_the_trial(string command)
    {
        var entry = new LogEntry
        {
            Index = new(1),
            Term = new(1),
            Type = LogEntryType.Command,
            Data = Convert.FromHexString(command),
        };

        var failure = Assert.Throws<InvalidDataException>(() => CreateState(quotaBytes: 0).Apply(entry));

        Assert.Contains("Consul Enterprise", failure.Message, StringComparison.Ordinal);
    }

    private static string Shorten(byte[]? value)
    {
        var text = Convert.ToBase64String(value ?? []);
        return text.Length > 200
            ? $"sha256:{Convert.ToHexStringLower(SHA256.HashData(Encoding.ASCII.GetBytes(text)))}"
            : text;
    }

    private ScratchState CreateState(long quotaBytes) => new(quotaBytes, _metrics.Commands, _clock);

    private string ReadText(string path) => ReplacedFile.ReadText(_disk, path, int.MaxValue) ?? "";

    private async Task<RaftOptions> ConvertAsync(string name, string server, long quotaBytes = 0)
    {
        Unpack(name);
        var options = new RaftOptions
        {
            LocalId = new ServerId(ReadText($"{server}/data/node-id")),
            LocalAddress = $"127.0.0.{server[1]}:8300",
            DirectoryPath = $"{server}/data/raft",
        };
        var conversion = new ConsulConversion(
            _disk,
            options,
            _clock,
            new Random(1),
            NullLogger<ConsulConversion>.Instance
        );
        await conversion.RunAsync(() => CreateState(quotaBytes), CancellationToken.None);
        return options;
    }

    private void Unpack(string name)
    {
        using var packed = File.OpenRead(Path.Combine(AppContext.BaseDirectory, "DataDirectories", $"{name}.tar.br"));
        using var archive = new TarReader(new BrotliStream(packed, CompressionMode.Decompress));
        while (archive.GetNextEntry() is { } entry)
        {
            var path = entry.Name.Trim('.', '/');
            if (entry.EntryType == TarEntryType.Directory)
            {
                _disk.CreateDirectory(path);
                continue;
            }

            var bytes = new byte[entry.Length];
            entry.DataStream?.ReadExactly(bytes);
            using var file = _disk.OpenAppend(path);
            file.Append(bytes);
        }
    }

    private async Task<RaftNode> StartAsync(RaftOptions options, ScratchState state)
    {
        var seams = new RaftSeams
        {
            Disk = _disk,
            Machine = state,
            Time = _clock,
            Random = new Random(1),
            Threads = new SimLoops(_clock),
            Loggers = NullLoggerFactory.Instance,
        };
        var node = new RaftNode(options, seams);
        await node.StartAsync(CancellationToken.None);
        return node;
    }
}
