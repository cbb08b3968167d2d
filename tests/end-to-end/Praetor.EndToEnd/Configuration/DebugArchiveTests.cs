using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Configuration;

public sealed class DebugArchiveTests
{
    /// <summary>
    /// Interrupted as soon as the first profiles are there, because the shortest recording takes ten seconds. Started
    /// as a background job of a shell, which ignores SIGINT.
    /// </summary>
    [Fact]
    public async Task An_interrupted_recording_is_archived()
    {
        await using var agent = new AgentProcess(static _ => new JsonObject { ["enable_debug"] = true });
        await agent.StartAsync();
        var directory = Path.Combine(agent.DirectoryPath, "recorded");
        await using var debug = Program.Start(
            "sh",
            [
                "-c",
                "trap '' INT; exec \"$@\"",
                "sh",
                Repository.Binary,
                "debug",
                $"-http-addr=127.0.0.1:{agent.HttpPort}",
                $"-output={directory}",
            ]
        );
        await Eventually.HoldsAsync(
            "the first profiles are recorded",
            () => Task.FromResult(File.Exists(Path.Combine(directory, "0", "goroutine.prof"))),
            static isThere => isThere
        );
        await debug.SignalAsync("INT");
        await debug.ExitedAsync(TimeSpan.FromSeconds(30));

        Assert.True(debug.ExitCode == 0, debug.Errors + debug.Output);
        Assert.Contains($"Saved debug archive: {directory}.tar.gz", debug.Output, StringComparison.Ordinal);
        Assert.False(Directory.Exists(directory));
        await using var file = File.OpenRead(directory + ".tar.gz");
        await using var plain = new GZipStream(file, CompressionMode.Decompress);
        await using var archive = new TarReader(plain);
        var names = new List<string>();
        while (await archive.GetNextEntryAsync() is { } entry)
        {
            names.Add(entry.Name["recorded/".Length..]);
        }

        Assert.Contains("index.json", names);
        Assert.Contains("agent.json", names);
        Assert.Contains("host.json", names);
        Assert.Contains("members.json", names);
        Assert.Contains("0/heap.prof", names);
    }

    /// <summary>Bug: the file was deleted.</summary>
    [Fact]
    public async Task The_log_is_kept_when_the_agent_ends_during_the_recording()
    {
        await using var agent = new AgentProcess();
        await agent.StartAsync();
        var log = Path.Combine(agent.DirectoryPath, "out", "consul.log");
        await using var debug = Program.Start(
            Repository.Binary,
            ["debug", $"-http-addr=127.0.0.1:{agent.HttpPort}", "-capture=logs", "-archive=false", "-output=out"],
            agent.DirectoryPath
        );
        await Eventually.HoldsAsync(
            "the lines of reloads are recorded",
            async () => await agent.PutAsync("/v1/agent/reload", "") && File.Exists(log) ? new FileInfo(log).Length : 0,
            static length => length > 0
        );

        await agent.KillAsync();
        await Eventually.HoldsAsync(
            "the end is reported",
            () => Task.FromResult(debug.Output),
            static output => output.Contains("consul.log", StringComparison.Ordinal)
        );

        Assert.Contains("Captured in part: consul.log", debug.Output, StringComparison.Ordinal);
        Assert.NotEmpty(await File.ReadAllTextAsync(log));
    }
}
