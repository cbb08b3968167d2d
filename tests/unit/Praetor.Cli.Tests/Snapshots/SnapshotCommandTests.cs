using System.IO.Pipes;
using System.Net;
using System.Text.Json;
using Praetor.Cli.Tests.Running;
using Xunit;

namespace Praetor.Cli.Tests.Snapshots;

/// <summary>The commands <c>snapshot</c>, with an archive of Consul 1.16.4.</summary>
public sealed class SnapshotCommandTests : IDisposable
{
    private static readonly string Archive = Path.Combine(AppContext.BaseDirectory, "Recordings", "full.snap");

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-cli-");

    [Fact]
    public async Task Inspect_names_records_as_Consul_does()
    {
        var run = await CliRun.RunAsync(["snapshot", "inspect", Archive]);
        Assert.Subset(
            run.Output.Split([' ', '\n']).ToHashSet(),
            new HashSet<string>
            {
                "ACLToken",
                "ACLPolicy",
                "ACLRole",
                "ACLBindingRule",
                "ACLAuthMethod",
                "Peering",
                "PeeringTrustBundle",
                "PeeringSecret",
            }
        );
    }

    [Fact]
    public async Task Inspect_rejects_a_truncated_state_file()
    {
        var path = Path.Combine(_directory.FullName, "state.bin");
        await File.WriteAllTextAsync(path, "");
        await File.WriteAllTextAsync(
            Path.Combine(_directory.FullName, "meta.json"),
            """{"ID":"a","Size":9,"Index":1,"Term":1,"Version":1}"""
        );

        var run = await CliRun.RunAsync(["snapshot", "inspect", path]);

        Assert.Equal(
            (1, "Error reading snapshot: state.bin does not have the size that meta.json specifies\n"),
            (run.Exit, run.Error)
        );
    }

    [Fact]
    public async Task Inspect_shows_what_an_archive_holds()
    {
        var run = await CliRun.RunAsync(["snapshot", "inspect", Archive]);
        Assert.StartsWith(
            """
             ID           2-432-1795628933340
             Size         168858
             Index        432
             Term         2
             Version      1

             Type                        Count      Size
             ----                        ----       ----
             KVS                         14         70KB
             Register                    64         54.5KB

            """,
            run.Output,
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            """
             ChunkingState               1          12B
             ----                        ----       ----
             Total                                  164.9KB

            """,
            run.Output,
            StringComparison.Ordinal
        );
        Assert.Equal((0, ""), (run.Exit, run.Error));
    }

    [Fact]
    public async Task Inspect_counts_keys_by_prefix()
    {
        var run = await CliRun.RunAsync([
            "snapshot",
            "inspect",
            "-kvdetails",
            "-kvdepth=1",
            "-kvfilter=t",
            "-format=json",
            Archive,
        ]);
        Assert.Contains(
            """
               "StatsKV": [
                  {
                     "Name": "txn",
            """,
            run.Output,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain("\"app\"", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Decode_prints_a_line_of_JSON_for_each_record()
    {
        var run = await CliRun.RunAsync(["snapshot", "decode", Archive]);
        Assert.True(run.Exit == 0, run.Error + run.Output[^Math.Min(400, run.Output.Length)..]);
        var lines = run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Read).ToList();

        Assert.Equal("2-432-1795628933340", lines[0].Data.GetProperty("ID").GetString());
        var counts = lines.CountBy(static line => line.Type).ToDictionary();
        Assert.Equal((1, 14, 64), (counts["SnapshotHeader"], counts["KVS"], counts["Register"]));
        var entry = lines.First(static line => line.Type == "KVS").Data;
        Assert.NotEmpty(entry.GetProperty("Value").GetBytesFromBase64());

        static (string Type, JsonElement Data) Read(string line)
        {
            var root = JsonElement.Parse(line);
            return (root.GetProperty("Type").GetString() ?? "", root.GetProperty("Data"));
        }
    }

    [Fact]
    public async Task Decode_shows_nothing_of_a_damaged_archive()
    {
        var path = Path.Combine(_directory.FullName, "a.snap");
        await File.WriteAllBytesAsync(path, (await File.ReadAllBytesAsync(Archive))[..^50]);

        var run = await CliRun.RunAsync(["snapshot", "decode", path]);

        Assert.Equal((1, ""), (run.Exit, run.Output));
        Assert.StartsWith("Error reading snapshot: ", run.Error, StringComparison.Ordinal);
    }

    /// <summary>Bug: the command opened the pipe twice, and found it empty the second time.</summary>
    [Fact]
    public async Task Decode_reads_a_pipe()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The test names the pipe through /dev/fd.");
        var pipe = new AnonymousPipeServerStream(PipeDirection.Out);
        var path = $"/dev/fd/{pipe.GetClientHandleAsString()}";
        using var reader = pipe.ClientSafePipeHandle;
        await using (pipe)
        {
            // The archive fits into the pipe's buffer.
            await pipe.WriteAsync(await File.ReadAllBytesAsync(Archive));
        }

        var run = await CliRun.RunAsync(["snapshot", "decode", path]);

        Assert.Equal((0, ""), (run.Exit, run.Error));
        Assert.Equal((await CliRun.RunAsync(["snapshot", "decode", Archive])).Output, run.Output);
    }

    /// <summary>Bug: a loop over the datacenters overwrote one file, which had the name of the agent's datacenter.</summary>
    [Fact]
    public async Task File_name_has_the_datacenter_that_was_saved()
    {
        var run = await CliRun.RunAsync(
            ["snapshot", "save", "-datacenter=dc2", "-append-filename=dc", Path.Combine(_directory.FullName, "a.snap")],
            [
                new Exchange("GET /v1/agent/self?dc=dc2", HttpStatusCode.OK, """{"Config":{"Datacenter":"dc1"}}"""),
                new Exchange("GET /v1/snapshot?dc=dc2", HttpStatusCode.OK, "")
                {
                    Bytes = await File.ReadAllBytesAsync(Archive),
                },
            ]
        );

        Assert.Empty(run.Agent.Surprises);
        Assert.Equal("a-dc2.snap", Assert.Single(_directory.GetFiles()).Name);
    }

    [Fact]
    public async Task Save_keeps_a_file_only_when_it_is_whole()
    {
        var path = Path.Combine(_directory.FullName, "a.snap");
        var bytes = await File.ReadAllBytesAsync(Archive);
        var run = await CliRun.RunAsync(
            ["snapshot", "save", "-stale", path],
            [new Exchange("GET /v1/snapshot?stale=", HttpStatusCode.OK, "") { Bytes = bytes }]
        );
        Assert.Equal((0, "Saved and verified snapshot to index 432\n", ""), (run.Exit, run.Output, run.Error));
        Assert.Equal(bytes, await File.ReadAllBytesAsync(path));
        Assert.True(
            OperatingSystem.IsWindows()
                || File.GetUnixFileMode(path) == (UnixFileMode.UserRead | UnixFileMode.UserWrite)
        );

        var broken = await CliRun.RunAsync(
            ["snapshot", "save", path],
            [new Exchange("GET /v1/snapshot", HttpStatusCode.OK, "") { Bytes = bytes[..^50] }]
        );
        Assert.Equal(1, broken.Exit);
        Assert.StartsWith("Error verifying snapshot file: ", broken.Error, StringComparison.Ordinal);
        Assert.Equal(["a.snap"], _directory.EnumerateFileSystemInfos().Select(static it => it.Name));
        Assert.Equal(bytes, await File.ReadAllBytesAsync(path));
    }

    [Fact]
    public async Task Save_to_a_directory_reports_that_the_rename_failed()
    {
        var path = _directory.CreateSubdirectory("backups").FullName;
        var run = await CliRun.RunAsync(
            ["snapshot", "save", path],
            [new Exchange("GET /v1/snapshot", HttpStatusCode.OK, "") { Bytes = await File.ReadAllBytesAsync(Archive) }]
        );
        Assert.StartsWith($"Error renaming the snapshot file to {path}: ", run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Save_leaves_no_file_when_the_agent_returns_an_error()
    {
        var run = await CliRun.RunAsync(
            ["snapshot", "save", Path.Combine(_directory.FullName, "a.snap")],
            [new Exchange("GET /v1/snapshot", HttpStatusCode.InternalServerError, "No cluster leader")]
        );
        Assert.Equal("Error saving snapshot: Unexpected response code: 500 (No cluster leader)\n", run.Error);
        Assert.Empty(_directory.EnumerateFileSystemInfos());
    }

    [Theory]
    [InlineData("Missing FILE argument\n")]
    [InlineData("Too many arguments (expected 1, got 2)\n", "a", "b")]
    public async Task Commands_need_exactly_one_file_argument(string error, params string[] files)
    {
        foreach (var command in (string[])["save", "restore", "inspect", "decode"])
        {
            var run = await CliRun.RunAsync(["snapshot", command, .. files]);
            Assert.Equal((1, error), (run.Exit, run.Error));
        }
    }

    [Fact]
    public async Task Restore_sends_the_file()
    {
        var path = Path.Combine(_directory.FullName, "text");
        await File.WriteAllTextAsync(path, "archive");
        var run = await CliRun.RunAsync(
            ["snapshot", "restore", path],
            [new Exchange("PUT /v1/snapshot", HttpStatusCode.OK, "", Sent: "archive")]
        );
        Assert.Equal((0, "Restored snapshot\n"), (run.Exit, run.Output));
        Assert.Empty(run.Agent.Surprises);

        var missing = await CliRun.RunAsync(["snapshot", "restore", path + "x"]);
        Assert.Equal($"Error opening snapshot file: open {path}x: no such file or directory\n", missing.Error);
    }

    public void Dispose() => _directory.Delete(recursive: true);
}
