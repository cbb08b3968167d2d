using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;
using Praetor.Foundation.Archives;

namespace Praetor.EndToEnd.Faults;

/// <summary>Three real servers, and what can happen to their processes, disks and network.</summary>
internal sealed class FaultyCluster : IAsyncDisposable
{
    private const string GroupField = "Servers";

    public const int Count = 3;

    /// <summary>
    /// A node for the clients' sessions. Sessions of a server's own node end when the leader removes that server after
    /// a failure.
    /// </summary>
    public const string ClientsNode = "clients";

    private const long StateBytesMax = 1L << 30;

    private readonly ClusterNetwork _network;

    private FaultyCluster(ClusterNetwork network)
    {
        _network = network;
        Servers = [.. Enumerable.Range(0, Count).Select(Server)];
    }

    public IReadOnlyList<AgentProcess> Servers { get; }

    /// <summary>Prepares servers that <see cref="StartAsync()"/> starts.</summary>
    public static async Task<FaultyCluster> CreateAsync() => new(await ClusterNetwork.CreateAsync(Count));

    /// <summary>Starts all servers, which found a cluster, and registers a node for the clients.</summary>
    public async Task StartAsync()
    {
        await StartAsync(Enumerable.Range(0, Count));
        await Eventually.HoldsAsync(
            "the clients have a node",
            () => TryPutAsync("/v1/catalog/register", $$"""{"Node":"{{ClientsNode}}","Address":"10.0.1.1"}"""),
            static isDone => isDone
        );
    }

    /// <summary>Starts servers; completes when each of them knows a leader.</summary>
    public Task StartAsync(IEnumerable<int> servers) =>
        Task.WhenAll(servers.Select(server => Servers[server].StartAsync(_network.Wrapper(server))));

    /// <summary>
    /// The server that leads, once all servers are voters again: the leader removes a server that failed from the
    /// cluster, and a fault of a second one would then leave no majority.
    /// </summary>
    public async Task<int> LeaderAsync()
    {
        var group = await Eventually.HoldsAsync(
            "all servers are voters and one leads",
            () => Servers[0].GetJsonAsync("/v1/operator/raft/configuration"),
            static group =>
                group[GroupField]!.AsArray() is { Count: Count } servers
                && servers.All(static server => server!["Voter"]!.GetValue<bool>())
                && servers.Any(static server => server!["Leader"]!.GetValue<bool>())
        );
        var leader = group[GroupField]!.AsArray().Single(static server => server!["Leader"]!.GetValue<bool>());
        return Enumerable.Range(0, Count).Single(server => $"s{server}" == leader!["Node"]!.GetValue<string>());
    }

    /// <summary>Waits until a server has lost the leadership to another.</summary>
    public Task LosesLeadershipAsync(int server) =>
        Eventually.HoldsAsync(
            "another server leads",
            () => Servers[(server + 1) % Count].Http.GetStringAsync("/v1/status/leader"),
            leader =>
                leader.Length > 2
                && !leader.Contains($"\"{ClusterNetwork.FormatAddress(server)}:", StringComparison.Ordinal)
        );

    /// <summary>
    /// Kills all servers with one command: between two, the second would have time to write what it holds.
    /// </summary>
    public async Task KillAllAsync()
    {
        await Program.RunAsync("kill", ["-KILL", .. Servers.Select(static server => $"{server.Process.Id}")]);
        await Task.WhenAll(Servers.Select(static server => server.Process.ExitedAsync(TimeSpan.FromSeconds(60))));
    }

    /// <summary>Cuts the paths from and to a server.</summary>
    /// <param name="server">The server.</param>
    /// <param name="sends">Whether the others still receive what it sends.</param>
    /// <param name="receives">Whether it still receives what the others send.</param>
    public Task IsolateAsync(int server, bool sends = false, bool receives = false) =>
        Task.WhenAll(Paths(server, sends, receives).Select(path => _network.CutAsync(path.From, path.To)));

    /// <summary>
    /// Heals what <see cref="IsolateAsync"/> with the same arguments cut, and lets the server join the others again.
    /// They may have missed its refutation. The leader could then remove the server during the next fault, which would
    /// leave no majority.
    /// </summary>
    public async Task HealAsync(int server, bool sends = false, bool receives = false)
    {
        await Task.WhenAll(Paths(server, sends, receives).Select(path => _network.HealAsync(path.From, path.To)));
        foreach (var other in Enumerable.Range(0, Count).Where(other => other != server))
        {
            await Servers[server].PutAsync($"/v1/agent/join/{ClusterNetwork.FormatAddress(other)}", "");
        }
    }

    /// <summary>Changes the system calls that a server makes for its disk.</summary>
    /// <param name="server">The server.</param>
    /// <param name="calls">Names of system calls.</param>
    /// <param name="fault">What happens to them, as strace(1) writes it.</param>
    public Task<DiskFault> InjectAsync(int server, string calls, string fault) =>
        DiskFault.BeginAsync(_network.Wrapper(server), Servers[server].Process, calls, fault);

    /// <summary>The applied index of a server, and the hash of its whole state at that index.</summary>
    public async Task<(ulong Index, string Hash)> StateAsync(int server)
    {
        await using var archive = await Servers[server].Http.GetStreamAsync("/v1/snapshot?stale");
        using var state = new MemoryStream();
        var meta = await SnapshotArchive.ReadAsync(archive, state, StateBytesMax, CancellationToken.None);
        var index = JsonNode.Parse(meta)!["Index"]!.GetValue<ulong>();
        return (index, Convert.ToHexString(SHA256.HashData(state.ToArray())));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in Servers)
        {
            await server.DisposeAsync();
        }

        await _network.DisposeAsync();
    }

    /// <summary>
    /// The first leader of a loaded host may lose its leadership at once, and then the write is repeated.
    /// </summary>
    private async Task<bool> TryPutAsync(string path, string body)
    {
        using var response = await Servers[0].Http.PutAsync(path, new StringContent(body));
        return response.IsSuccessStatusCode;
    }

    private static IEnumerable<(int From, int To)> Paths(int server, bool sends, bool receives)
    {
        foreach (var other in Enumerable.Range(0, Count).Where(other => other != server))
        {
            if (!sends)
            {
                yield return (server, other);
            }

            if (!receives)
            {
                yield return (other, server);
            }
        }
    }

    private static AgentProcess Server(int server) =>
        new(
            _ => new JsonObject
            {
                ["node_name"] = $"s{server}",
                ["bootstrap_expect"] = Count,
                ["bind_addr"] = ClusterNetwork.FormatAddress(server),
                ["retry_join"] = new JsonArray([
                    .. Enumerable
                        .Range(0, Count)
                        .Select(other => JsonValue.Create(ClusterNetwork.FormatAddress(other))),
                ]),
                ["retry_interval"] = "1s",
                ["autopilot"] = new JsonObject { ["server_stabilization_time"] = "100ms" },
                ["ports"] = new JsonObject
                {
                    ["server"] = 8300,
                    ["serf_lan"] = 8301,
                    ["serf_wan"] = 8302,
                },
            },
            isOnSocket: true
        );
}
