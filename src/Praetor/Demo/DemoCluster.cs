using System.Security.Cryptography;
using Praetor.Commands;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.RestClient;

namespace Praetor.Demo;

/// <summary>
/// Owns the demo's temporary directory and processes: three servers, a client agent on the default ports, and the
/// sidecars. Thread-safe.
/// </summary>
internal sealed class DemoCluster : IDisposable
{
    private const string Entries = """
        config_entries { bootstrap = [
          { kind = "service-defaults", name = "storefront", protocol = "http" },
          { kind = "service-defaults", name = "catalog", protocol = "http" },
          { kind = "service-defaults", name = "checkout", protocol = "http" },
          { kind = "service-defaults", name = "payments", protocol = "http" },
          { kind = "service-resolver", name = "catalog", default_subset = "v1",
            subsets { v1 { filter = "v1 in Service.Tags" }, v2 { filter = "v2 in Service.Tags" } } },
          { kind = "service-intentions", name = "catalog", sources = [{ name = "storefront", action = "allow" }] },
          { kind = "service-intentions", name = "checkout", sources = [{ name = "storefront", action = "allow" }] },
          { kind = "service-intentions", name = "payments", sources = [{ name = "checkout", action = "allow" }] },
        ] }
        """;

    // The resolution of the measured election time.
    private static readonly TimeSpan ElectionPollInterval = TimeSpan.FromMilliseconds(5);

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("praetor-demo-");
    private readonly string _gossipKey = Convert.ToBase64String(RandomNumberGenerator.GetBytes(32));

    // Guards _running, which holds the child processes by name.
    private readonly Lock _gate = new();
    private readonly SortedList<string, ChildProgram> _running = new(StringComparer.Ordinal);

    /// <summary>The servers' names and RPC ports. LAN gossip, WAN gossip and HTTP use the next three ports.</summary>
    public static IReadOnlyList<(string Name, int Port)> Servers { get; } =
    [("server-1", 18310), ("server-2", 18320), ("server-3", 18330)];

    /// <summary>The HTTP API client for the demo's client agent.</summary>
    public ApiClient Client { get; } = new(new ClientSettings());

    /// <summary>Whether the start is complete. Before that, port 8500 may belong to another agent.</summary>
    public bool IsStarted => IsRunning("sidecars");

    /// <summary>What <see cref="StartAsync"/> is waiting for, as words that follow "Waiting for".</summary>
    public string AwaitedStep { get; private set; } = "the servers to elect a leader";

    public async Task StartAsync(CancellationToken cancellationToken)
    {
        StartServers();
        using var server = new ApiClient(new ClientSettings { Address = $"127.0.0.1:{Servers[0].Port + 3}" });
        await AwaitEntriesAsync(server, cancellationToken);

        // Start the client agent after the election, so that a leader exists as soon as port 8500 opens.
        var services = string.Concat(ShopInstance.All.Select(static it => it.Definition));
        AwaitedStep = "the client agent to join";
        StartAgent("shop", "ui_config { enabled = true }\nports { grpc = 8502 }\n" + services);
        await AwaitEntriesAsync(Client, cancellationToken);
        AwaitedStep = "the sidecars to pass their health checks";
        Start("sidecars", ["connect", "proxy", .. ShopInstance.All.Select(static it => $"-sidecar-for={it.Id}")]);
        await ChildProgram.RetryAsync(Processes(), () => RequirePassingAsync(cancellationToken), cancellationToken);
    }

    /// <summary>
    /// Starts the servers that are not running. Autopilot keeps dead servers, so that the web UI still shows them.
    /// </summary>
    public void StartServers()
    {
        foreach (var (name, port) in Servers)
        {
            var settings = $$"""
                server = true, bootstrap_expect = {{Servers.Count}}
                ports { server = {{port}}, serf_lan = {{port + 1}}, serf_wan = {{port + 2}}, http = {{port
                    + 3}}, dns = -1, grpc_tls = -1 }
                performance { raft_multiplier = 1 }
                autopilot { cleanup_dead_servers = false }
                journal { keep_values = [""] }
                {{Entries}}
                """;
            StartAgent(name, settings);
        }
    }

    /// <summary>Returns the leader's name, or null during an election.</summary>
    public Task<string?> LeaderAsync(CancellationToken cancellationToken) => LeaderAsync(Client, cancellationToken);

    public bool IsRunning(string name)
    {
        lock (_gate)
        {
            return _running.ContainsKey(name);
        }
    }

    /// <summary>
    /// Kills a server. Returns false if a server is already down, so that the cluster keeps its quorum.
    /// </summary>
    public bool TryKill(string name)
    {
        ChildProgram? server;
        lock (_gate)
        {
            if (!Servers.All(it => _running.ContainsKey(it.Name)) || !_running.Remove(name, out server))
            {
                return false;
            }
        }

        // Kill the process outside the lock, so that the shop's traffic does not pause while it exits.
        server.Dispose();
        return true;
    }

    /// <summary>Polls a surviving server until it reports a new leader.</summary>
    public static async Task AwaitNewLeaderAsync(string killed, TimeProvider time, CancellationToken cancellationToken)
    {
        var port = Servers.First(it => it.Name != killed).Port + 3;
        using var survivor = new ApiClient(new ClientSettings { Address = $"127.0.0.1:{port}" });
        while ((await LeaderAsync(survivor, cancellationToken) ?? killed) == killed)
        {
            await Task.Delay(ElectionPollInterval, time, cancellationToken);
        }
    }

    /// <summary>Returns the output of a process that has exited unexpectedly, or null.</summary>
    public string? Fault()
    {
        lock (_gate)
        {
            return _running.Values.Select(static it => it.Fault()).OfType<string>().FirstOrDefault();
        }
    }

    public void Dispose()
    {
        Processes().ForEach(static it => it.Dispose());
        Client.Dispose();
        _directory.Delete(recursive: true);
    }

    /// <summary>
    /// Waits until an agent has joined the demo's servers, and can read the last bootstrap config entry.
    /// </summary>
    private Task AwaitEntriesAsync(ApiClient agent, CancellationToken cancellationToken) =>
        ChildProgram.RetryAsync(
            Processes(),
            async () =>
                _ = await LeaderAsync(agent, cancellationToken) is null
                    ? throw new ApiException("the demo's servers have not elected a leader")
                    : await agent.ConfigEntries.GetAsync("service-intentions", "payments", new(), cancellationToken),
            cancellationToken
        );

    /// <summary>Fails unless the catalog has each instance and its sidecar, and all checks pass.</summary>
    private async Task RequirePassingAsync(CancellationToken cancellationToken)
    {
        var checks = (await Client.Health.NodeAsync("shop", new(), cancellationToken)).Value;
        var passing = checks
            .Where(static it => it.ServiceID.Length > 0)
            .GroupBy(static it => it.ServiceID)
            .Count(static service => service.All(static it => it.Status == HealthStatus.Passing));
        if (passing < 2 * ShopInstance.All.Count)
        {
            throw new ApiException("the shop's checks do not pass");
        }
    }

    private static async Task<string?> LeaderAsync(ApiClient agent, CancellationToken cancellationToken)
    {
        var address = await agent.Status.LeaderAsync(cancellationToken);
        return Servers.FirstOrDefault(it => address == $"127.0.0.1:{it.Port}").Name;
    }

    private void StartAgent(string name, string settings)
    {
        var path = Path.Combine(_directory.FullName, name);
        var text = $"""
            node_name = "{name}", data_dir = {GoQuote.QuoteWhole(path)}, bind_addr = "127.0.0.1"
            retry_join = [{string.Join(
                ", ",
                Servers.Where(it => it.Name != name).Select(static it => $"\"127.0.0.1:{it.Port + 1}\"")
            )}]
            retry_interval = "300ms", encrypt = "{_gossipKey}"
            {settings}
            """;
        if (!File.Exists(path + ".hcl"))
        {
            File.WriteAllText(path + ".hcl", text);
        }

        Start(name, ["agent", "-config-file", path + ".hcl"]);
    }

    private void Start(string name, string[] arguments)
    {
        lock (_gate)
        {
            _running[name] = _running.GetValueOrDefault(name) ?? new ChildProgram(arguments);
        }
    }

    private List<ChildProgram> Processes()
    {
        lock (_gate)
        {
            return [.. _running.Values];
        }
    }
}
