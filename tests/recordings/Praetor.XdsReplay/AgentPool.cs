using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace Praetor.XdsReplay;

/// <summary>
/// Starts agents, and gives one to the next case with the same configuration: starting a debug build takes seconds.
/// </summary>
internal sealed class AgentPool(string binary) : IAsyncDisposable
{
    private readonly ConcurrentDictionary<string, ConcurrentQueue<(RunningAgent Agent, byte[] Snapshot)>> _idle = [];

    /// <summary>Plays a case on new agents, which it may leave in any state.</summary>
    public async Task OnNewAsync(IEnumerable<JsonObject> configs, Func<IReadOnlyList<RunningAgent>, Task> play)
    {
        var agents = new List<RunningAgent>();
        try
        {
            foreach (var config in configs)
            {
                agents.Add(new RunningAgent(binary, config, agents.FirstOrDefault()));
                await agents[^1].ReadyAsync();
            }

            await PlayAsync(agents, play);
        }
        finally
        {
            await Task.WhenAll(agents.Select(static it => it.DisposeAsync().AsTask()));
        }
    }

    /// <summary>
    /// Plays a case on an agent without services and entries. Afterwards its first snapshot is restored.
    /// </summary>
    public async Task OnEmptyAsync(JsonObject config, Func<IReadOnlyList<RunningAgent>, Task> play)
    {
        var idle = _idle.GetOrAdd(config.ToJsonString(), static _ => new());
        var (agent, snapshot) = idle.TryDequeue(out var used) ? used : (new RunningAgent(binary, config), []);
        try
        {
            await agent.ReadyAsync();
            snapshot =
                snapshot.Length > 0
                    ? snapshot
                    : (await agent.CallAsync("GET", "/v1/snapshot", null, agent.RootToken)).Body;
            await PlayAsync([agent], play);
            foreach (
                var (id, _) in JsonNode
                    .Parse((await agent.CallAsync("GET", "/v1/agent/services", null, agent.RootToken)).Body)!
                    .AsObject()
            )
            {
                await agent.CallAsync("PUT", $"/v1/agent/service/deregister/{id}", null, agent.RootToken);
            }

            if ((await agent.CallAsync("PUT", "/v1/snapshot", snapshot, agent.RootToken)).Status != 200)
            {
                throw new ReplayException("the agent does not restore its snapshot");
            }

            idle.Enqueue((agent, snapshot));
        }
        catch
        {
            await agent.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync() =>
        await Task.WhenAll(
            _idle.Values.SelectMany(static idle => idle).Select(static it => it.Agent.DisposeAsync().AsTask())
        );

    private static async Task PlayAsync(
        IReadOnlyList<RunningAgent> agents,
        Func<IReadOnlyList<RunningAgent>, Task> play
    )
    {
        var logged = agents.Select(static it => it.Log.Length).ToList();
        try
        {
            await play(agents);
        }
        catch (ReplayException failure)
        {
            throw new ReplayException(
                $"{failure.Message}\n{string.Concat(agents.Select((it, at) => it.Log[logged[at]..]))}"
            );
        }

        if (
            agents.FirstOrDefault(static it => it.Log.Contains("this is a bug", StringComparison.OrdinalIgnoreCase)) is
            { } buggy
        )
        {
            throw new ReplayException(buggy.Log);
        }
    }
}
