using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Durability;

/// <summary>
/// Goal: this version reads the data of every released version, as docs/compatibility/promise.md says. Method: a server
/// starts from each data directory and snapshot in tests/recordings/releases, and must give the recorded responses.
/// </summary>
[Trait("Needs", "Nothing")]
public sealed class StoredReleaseTests
{
    private const string StoredToken = "00000000-0000-4000-8000-000000000001";
    private const string DataArchive = "data.tar.gz";
    private const string SnapshotArchive = "state.snap";

    private static readonly string Releases = Path.Combine(Repository.Root, "tests/recordings/releases");

    /// <summary>The paths of the data directories and the snapshots, such as <c>1.0.0/state.snap</c>.</summary>
    public static TheoryData<string> Archives =>
        [
            .. Directory
                .EnumerateFiles(Releases, "*", SearchOption.AllDirectories)
                .Where(static it => Path.GetFileName(it) is DataArchive or SnapshotArchive)
                .Select(static it => Path.GetRelativePath(Releases, it)),
        ];

    [Theory]
    [MemberData(nameof(Archives))]
    public Task Server_reads_the_stored_data_of_a_release(string archive)
    {
        var version = archive.Split(Path.DirectorySeparatorChar)[0];
        return Path.GetFileName(archive) == DataArchive ? StartFromDataAsync(version) : RestoreSnapshotAsync(version);
    }

    private static async Task StartFromDataAsync(string version)
    {
        await using var server = Server(tokens: []);
        Directory.CreateDirectory(server.DataDir);
        await using var file = File.OpenRead(Path.Combine(Releases, version, DataArchive));
        await using var archive = new GZipStream(file, CompressionMode.Decompress);
        await TarFile.ExtractToDirectoryAsync(archive, server.DataDir, overwriteFiles: false);

        await server.StartAsync();

        await AssertReadsAsync(server, Path.Combine(Releases, version, "data-responses.json"));
    }

    private static async Task RestoreSnapshotAsync(string version)
    {
        await using var server = Server(tokens: new() { ["initial_management"] = StoredToken });
        await server.StartAsync();
        await Eventually.HoldsAsync(
            "the token exists",
            () => server.GetJsonAsync("/v1/acl/token/self"),
            static _ => true
        );
        using var snapshot = new ByteArrayContent(
            await File.ReadAllBytesAsync(Path.Combine(Releases, version, SnapshotArchive))
        );

        using var response = await server.Http.PutAsync("/v1/snapshot", snapshot);

        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        await AssertReadsAsync(server, Path.Combine(Releases, version, "snapshot-responses.json"));
    }

    private static AgentProcess Server(JsonObject tokens)
    {
        var server = new AgentProcess(_ => new JsonObject
        {
            // By default, a server does not start from a data directory that is older than a week.
            ["server_rejoin_age_max"] = "876000h",
            ["acl"] = new JsonObject
            {
                ["enabled"] = true,
                ["default_policy"] = "deny",
                ["tokens"] = tokens,
            },
        });
        server.Http.DefaultRequestHeaders.Add("X-Consul-Token", StoredToken);
        return server;
    }

    private static async Task AssertReadsAsync(AgentProcess server, string responsesFile)
    {
        var responses = Assert.IsType<JsonObject>(JsonNode.Parse(await File.ReadAllTextAsync(responsesFile)));
        foreach (var (path, recorded) in responses)
        {
            await Eventually.HoldsAsync(
                $"{path} returns {recorded}",
                () => server.GetJsonAsync(path),
                it => Includes(it, recorded)
            );
        }

        // The CA needs its stored private key for this.
        await Eventually.HoldsAsync(
            "the CA signs a leaf certificate",
            () => server.GetJsonAsync("/v1/agent/connect/ca/leaf/web"),
            static leaf => leaf["CertPEM"] is not null
        );
        const string Roots = "/v1/connect/ca/roots";
        Assert.True(
            Includes(await server.GetJsonAsync(Roots), responses[Roots]),
            "The server has replaced its root certificate."
        );
    }

    /// <summary>A later version may add fields to an object, but must keep the recorded fields.</summary>
    private static bool Includes(JsonNode? actual, JsonNode? recorded) =>
        (actual, recorded) switch
        {
            (JsonObject have, JsonObject want) => want.All(field => Includes(have[field.Key], field.Value)),
            (JsonArray have, JsonArray want) => have.Count == want.Count
                && have.Zip(want, Includes).All(static it => it),
            _ => JsonNode.DeepEquals(actual, recorded),
        };
}
