using System.Globalization;
using System.Text.Json.Nodes;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Gossip;

/// <summary>
/// Debian's serf agent, asked by its own command line. It has the pace of a LAN, as ours: the local profile gives a
/// stream one second, which a busy host does not keep, and tells two others of a thing, so that of six one often
/// does not hear.
/// </summary>
internal sealed class SerfAgent : IPoolMember
{
    private readonly string _rpc;
    private readonly string _happened;
    private readonly string _handler;
    private readonly string _config;
    private readonly string[] _flags;
    private readonly string _address = PoolAddresses.Next();
    private Program? _program;

    /// <param name="name">Its name.</param>
    /// <param name="directory">For its handler and what it keeps.</param>
    /// <param name="flags">More flags of <c>serf agent</c>.</param>
    public SerfAgent(string name, string directory, params string[] flags)
    {
        (Name, _flags) = (name, flags);
        Address = $"{_address}:{PoolAddresses.Port}";
        _rpc = $"{_address}:{PoolAddresses.Port + 1}";
        _happened = Path.Combine(directory, $"{name}.happened");
        _config = Path.Combine(directory, $"{name}.json");
        _handler = Path.Combine(directory, $"{name}.handler");
        File.WriteAllText(
            _handler,
            $"""
            #!/bin/sh
            case "$SERF_EVENT" in
              user) echo "user $SERF_USER_EVENT $(cat)" >> {_happened} ;;
              query) echo "query $SERF_QUERY_NAME $(cat)" >> {_happened}; printf 'answer from %s' "$SERF_SELF_NAME" ;;
            esac
            """
        );
        File.WriteAllText(_happened, "");

        // As often as our members under test; its own is 30 s.
        File.WriteAllText(_config, """{"reconnect_interval": "1s"}""");
    }

    public string Name { get; }

    public string Address { get; }

    public IReadOnlyList<string> Happened => File.ReadAllLines(_happened);

    public string Log => _program?.Output + _program?.Errors;

    public async Task StartAsync()
    {
        _program = Program.Start(
            "serf",
            [
                "agent",
                "-node",
                Name,
                "-bind",
                Address,
                "-rpc-addr",
                _rpc,
                "-config-file",
                _config,
                "-log-level",
                "debug",
                "-event-handler",
                $"sh {_handler}",
                .. _flags,
            ]
        );
        await Eventually.HoldsAsync(
            $"{Name} responds",
            async () =>
            {
                Assert.False(_program.HasExited, $"{Name} ended:\n{Log}");
                await using var requested = await EndedAsync(["members"]);
                return requested.ExitCode;
            },
            static code => code == 0
        );
    }

    public Task KillAsync() => Started().KillAsync();

    public async Task<SortedDictionary<string, SeenMember>> MembersAsync()
    {
        var response = JsonNode.Parse(await RunAsync("members", "-format", "json"));
        var members = new SortedDictionary<string, SeenMember>(StringComparer.Ordinal);
        foreach (var member in response!["members"]!.AsArray())
        {
            members[$"{member!["name"]}"] = new SeenMember(
                $"{member["status"]}",
                $"{member["addr"]}",
                member["tags"]!.AsObject().ToDictionary(tag => tag.Key, tag => $"{tag.Value}")
            );
        }

        return members;
    }

    public Task JoinAsync(string address) => RunAsync("join", address);

    public async Task LeaveAsync()
    {
        await RunAsync("leave");
        await Started().ExitedAsync(TimeSpan.FromSeconds(30));
    }

    public Task ForceLeaveAsync(string name, bool prunes) =>
        prunes ? RunAsync("force-leave", "-prune", name) : RunAsync("force-leave", name);

    public Task FireAsync(string name, string payload) => RunAsync("event", "-coalesce=false", name, payload);

    public async Task<SeenResponses> QueryAsync(PoolQuery query)
    {
        string[] filters =
        [
            .. query.Nodes.SelectMany(static node => new[] { "-node", node }),
            .. query.Tags.SelectMany(static tag => new[] { "-tag", tag }),
        ];
        var response = JsonNode.Parse(
            await RunAsync([
                "query",
                "-format",
                "json",
                "-timeout",
                "1s",
                "-relay-factor",
                query.Relays.ToString(CultureInfo.InvariantCulture),
                .. filters,
                query.Name,
                query.Payload,
            ])
        );
        var responses = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (from, payload) in response!["Responses"]!.AsObject())
        {
            responses[from] = $"{payload}";
        }

        return new SeenResponses(
            [.. response["Acks"]!.AsArray().Select(ack => $"{ack}").Order(StringComparer.Ordinal)],
            responses
        );
    }

    public Task SetTagAsync(string name, string value) => RunAsync("tags", "-set", $"{name}={value}");

    public async Task<SeenKeys> ChangeKeysAsync(KeyChange change, string key)
    {
        var flag = change == KeyChange.List ? "-list" : $"-{change.ToString().ToLowerInvariant()}={key}";
        await using var requested = await EndedAsync(["keys", flag]);
        var members = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (var line in change == KeyChange.List ? requested.Output.Split('\n') : [])
        {
            // "  KEY [2/2]"
            var words = line.Split(' ', StringSplitOptions.RemoveEmptyEntries);
            if (words is [var listed, ['[', .. var counts]])
            {
                members[listed] = int.Parse(counts.Split('/')[0], CultureInfo.InvariantCulture);
            }
        }

        return new SeenKeys(requested.ExitCode == 0 ? "" : requested.Output + requested.Errors, members);
    }

    public async Task<double?> RoundTripAsync(string one, string other)
    {
        // "Estimated a <-> b rtt: 0.123 ms"
        await using var requested = await EndedAsync(["rtt", one, other]);
        var words = requested.Output.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var at = Array.IndexOf(words, "rtt:");
        return at < 0 ? null : double.Parse(words[at + 1], CultureInfo.InvariantCulture) / 1000;
    }

    public async ValueTask DisposeAsync()
    {
        if (_program is not null)
        {
            await _program.DisposeAsync();
        }
    }

    /// <summary>What serf's own check of the network says: whether all members respond to it.</summary>
    public async Task<string> ReachabilityAsync()
    {
        await using var requested = await EndedAsync(["reachability"]);
        return requested.Output;
    }

    private Program Started() => _program ?? throw new InvalidOperationException($"{Name} is not started.");

    private async Task<string> RunAsync(params string[] words)
    {
        await using var requested = await EndedAsync(words);
        Assert.True(
            requested.ExitCode == 0,
            $"serf {string.Join(' ', words)} at {Name}: {requested.Output}{requested.Errors}\n{Log}"
        );
        return requested.Output;
    }

    private async Task<Program> EndedAsync(string[] words)
    {
        var requested = Program.Start("serf", [words[0], "-rpc-addr", _rpc, .. words[1..]]);
        await requested.ExitedAsync(TimeSpan.FromSeconds(60));
        return requested;
    }
}
