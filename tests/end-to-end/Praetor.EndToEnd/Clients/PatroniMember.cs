using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Clients;

/// <summary>
/// A host with Patroni and PostgreSQL. It is a process namespace: killing it ends both at once, as a loss of power
/// does. Its user is not root, with whom PostgreSQL does not start.
/// </summary>
internal sealed class PatroniMember : IAsyncDisposable
{
    private static readonly string[] Machine =
    [
        "--user",
        "--map-user=postgres",
        "--map-group=postgres",
        "--pid",
        "--fork",
        "--kill-child",
        "--mount-proc",
    ];

    private readonly string _directory;
    private readonly string _settings;
    private Program? _program;

    /// <param name="name">Its name in the cluster.</param>
    /// <param name="agent">
    /// Keeps the cluster's state and elects its leader. Its directory also has the member's files.
    /// </param>
    public PatroniMember(string name, AgentProcess agent)
    {
        _directory = Path.Combine(agent.DirectoryPath, name);
        Directory.CreateDirectory(_directory);
        _settings = Path.Combine(_directory, "patroni.yml");
        File.WriteAllText(_settings, Settings(name, agent));
    }

    public int Port { get; } = Ports.Free();

    private int ApiPort { get; } = Ports.Free();

    public void Start() => _program = Program.Start("unshare", [.. Machine, "patroni", _settings], _directory);

    public Task KillAsync() => _program?.KillAsync() ?? Task.CompletedTask;

    /// <summary>Runs SQL, and gives the rows or the error.</summary>
    public async Task<string> QueryAsync(string sql)
    {
        await using var psql = Program.Start(
            "psql",
            ["--host=127.0.0.1", $"--port={Port}", "--username=postgres", "--no-align", "--tuples-only", "-c", sql]
        );
        await psql.ExitedAsync(TimeSpan.FromSeconds(30));
        return (psql.Output + psql.Errors).Trim();
    }

    public async ValueTask DisposeAsync()
    {
        if (_program is not null)
        {
            await _program.DisposeAsync();
        }
    }

    // Sessions live half of Patroni's ttl, and Consul ends them after twice their time.
    private string Settings(string name, AgentProcess agent) =>
        $"""
            scope: orders
            name: {name}
            consul:
              host: 127.0.0.1:{agent.HttpPort}
              register_service: true
              service_check_interval: 1s
            restapi:
              listen: 127.0.0.1:{ApiPort}
              connect_address: 127.0.0.1:{ApiPort}
            bootstrap:
              dcs:
                ttl: 10
                loop_wait: 1
                retry_timeout: 3
                postgresql:
                  use_pg_rewind: true
              initdb: [auth: trust, no-sync]
            postgresql:
              listen: 127.0.0.1:{Port}
              connect_address: 127.0.0.1:{Port}
              data_dir: {_directory}/data
              bin_dir: {Directory.GetDirectories("/usr/lib/postgresql").Max()}/bin
              pgpass: {_directory}/pgpass
              authentication:
                superuser:
                  username: postgres
                replication:
                  username: postgres
              pg_hba:
              - host all all 127.0.0.1/32 trust
              - host replication all 127.0.0.1/32 trust
              parameters:
                unix_socket_directories: ''
                shared_buffers: 16MB
                fsync: off
            """;
}
