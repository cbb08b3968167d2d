using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Praetor.EndToEnd.Processes;

namespace Praetor.EndToEnd.Gossip;

/// <summary>Praetor's pool in tests/support/Praetor.PoolMember, spoken to over its standard input and output.</summary>
internal sealed class OwnMember : IPoolMember
{
    private static readonly string Binary = Path.Combine(
        AppContext.BaseDirectory.Replace("Praetor.EndToEnd", "Praetor.PoolMember", StringComparison.Ordinal),
        "Praetor.PoolMember"
    );

    private readonly string[] _flags;
    private readonly ConcurrentQueue<string> _happened = new();

    // Responses come in the order of requests: one request at a time.
    private readonly SemaphoreSlim _turn = new(1);
    private Channel<string> _responses = Channel.CreateUnbounded<string>();
    private Program? _program;

    /// <param name="name">Its name.</param>
    /// <param name="flags">More flags, which are serf's.</param>
    public OwnMember(string name, params string[] flags)
    {
        (Name, _flags) = (name, flags);
        Address = $"{PoolAddresses.Next()}:{PoolAddresses.Port}";
    }

    public string Name { get; }

    public string Address { get; }

    public IReadOnlyList<string> Happened => [.. _happened];

    public string Log => _program?.Errors ?? "";

    public async Task StartAsync()
    {
        _responses = Channel.CreateUnbounded<string>();
        _program = Program.Start(
            Binary,
            ["-node", Name, "-bind", Address, .. _flags],
            onLine: line => Hear(_responses.Writer, line)
        );
        Assert.Equal("ready", await RespondAsync());
    }

    public Task KillAsync() => Started().KillAsync();

    public async Task<SortedDictionary<string, SeenMember>> MembersAsync()
    {
        var members = new SortedDictionary<string, SeenMember>(StringComparer.Ordinal);
        foreach (var (name, member) in (await RequestAsync("members")).AsObject())
        {
            members[name] = new SeenMember(
                $"{member!["status"]}",
                $"{member["address"]}",
                member["tags"]!.AsObject().ToDictionary(tag => tag.Key, tag => $"{tag.Value}")
            );
        }

        return members;
    }

    public Task JoinAsync(string address) => DoAsync("join", address);

    public async Task LeaveAsync()
    {
        await DoAsync("leave");
        Started().CloseInput();
        await Started().ExitedAsync(TimeSpan.FromSeconds(30));
        Assert.Equal(0, Started().ExitCode);
    }

    public Task ForceLeaveAsync(string name, bool prunes) => DoAsync("force-leave", name, prunes ? "prune" : "");

    public Task FireAsync(string name, string payload) => DoAsync("event", name, payload);

    public async Task<SeenResponses> QueryAsync(PoolQuery query)
    {
        var response = await RequestAsync([
            "query",
            query.Name,
            query.Payload,
            query.Relays.ToString(CultureInfo.InvariantCulture),
            string.Join(',', query.Nodes),
            .. query.Tags,
        ]);
        Assert.Null(response["error"]);
        var responses = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var (from, payload) in response["answers"]!.AsObject())
        {
            responses[from] = $"{payload}";
        }

        return new SeenResponses([.. response["acks"]!.AsArray().Select(ack => $"{ack}")], responses);
    }

    public Task SetTagAsync(string name, string value) => DoAsync("tag", name, value);

    public async Task<SeenKeys> ChangeKeysAsync(KeyChange change, string key)
    {
        var response = await RequestAsync("keys", change.ToString(), key);
        var members = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (var (listed, count) in response["keys"]!.AsObject())
        {
            members[listed] = count!.GetValue<int>();
        }

        return new SeenKeys($"{response["error"]}", members);
    }

    public async Task<double?> RoundTripAsync(string one, string other)
    {
        var response = await RequestAsync("rtt", one, other);
        return response.GetValueKind() == JsonValueKind.Number ? response.GetValue<double>() : null;
    }

    /// <summary>How many packets and streams it has rejected, and what it holds of memory.</summary>
    public async Task<(long Rejected, long Bytes)> MeasureAsync()
    {
        var response = await RequestAsync("measure");
        return (response["refused"]!.GetValue<long>(), response["bytes"]!.GetValue<long>());
    }

    public async ValueTask DisposeAsync()
    {
        if (_program is not null)
        {
            await _program.DisposeAsync();
        }

        _turn.Dispose();
    }

    private void Hear(ChannelWriter<string> responses, string? line)
    {
        if (line is null)
        {
            responses.TryComplete();
        }
        else if (line.StartsWith("= ", StringComparison.Ordinal))
        {
            responses.TryWrite(line[2..]);
        }
        else if (line.StartsWith("! ", StringComparison.Ordinal))
        {
            _happened.Enqueue(line[2..]);
        }
    }

    private async Task DoAsync(params string[] words)
    {
        var error = (await RequestAsync(words)).GetValue<string>();
        Assert.True(error.Length == 0, $"{string.Join(' ', words)} at {Name}: {error}\n{Log}");
    }

    private async Task<JsonNode> RequestAsync(params string[] words)
    {
        await _turn.WaitAsync();
        try
        {
            await Started().WriteLineAsync(JsonSerializer.Serialize(words));
            return JsonNode.Parse(await RespondAsync())!;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<string> RespondAsync()
    {
        using var deadline = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        try
        {
            return await _responses.Reader.ReadAsync(deadline.Token);
        }
        catch (Exception missing) when (missing is OperationCanceledException or ChannelClosedException)
        {
            throw new TimeoutException($"{Name} has not responded:\n{Log}", missing);
        }
    }

    private Program Started() => _program ?? throw new InvalidOperationException($"{Name} is not started.");
}
