using System.Text.Json;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Logging;
using Praetor.Http.Catalog;
using Praetor.Http.Exchanges;
using Praetor.Model.Diagnosis;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;
using Praetor.ServerCalls.Snapshots;

namespace Praetor.Http.Requests;

/// <summary>The agent that the endpoints belong to.</summary>
/// <param name="Agent">The local agent.</param>
/// <param name="Control">Operations on the whole process.</param>
/// <param name="Process">Information about the process.</param>
/// <param name="Snapshots">Saves and restores the state of the servers.</param>
public sealed record ApiAgent(LocalAgent Agent, ProcessControl Control, ProcessView Process, ISnapshotLink Snapshots)
{
    /// <summary>Lists the proxies that the agent serves or should serve, without ACL filtering.</summary>
    public Func<IReadOnlyList<ProxyStatus>> Proxies { get; init; } = static () => [];

    /// <summary>Finds what the bearer of a token may do.</summary>
    public TokenResolver Tokens => Agent.TokenResolver;

    /// <inheritdoc cref="LocalAgent.Server"/>
    public IServerLink Server => Agent.Server;

    /// <summary>The agent's own name.</summary>
    public string NodeName => Agent.Config.Node.Name;

    public string Datacenter => Agent.Config.Node.Datacenter;

    /// <summary>Whether the agent is a server.</summary>
    public bool IsServer => Agent.Config.Node.Server;

    /// <summary>Whether a service with exactly this ID is registered at the agent.</summary>
    internal bool HasService(string id) => Agent.Local.View.Service(id) is not null;

    /// <summary>Whether a check with exactly this ID is registered at the agent.</summary>
    internal bool HasCheck(string id) => Agent.Local.View.Check(id) is not null;

    /// <summary>How the addresses change in the response to a request, which may name another datacenter.</summary>
    internal AddressTranslation ChooseTranslation(ApiExchange exchange) =>
        ChooseTranslation(ReadOptions.GetDatacenter(exchange.Query, Datacenter));

    /// <summary>How the addresses change in responses about a datacenter.</summary>
    internal AddressTranslation ChooseTranslation(string datacenter) =>
        new(Agent.Config.Addresses.TranslateWan && datacenter != Datacenter, Agent.Config.Addresses.IsIPv6Node);
}

/// <summary>The operations on the whole process that endpoints can call.</summary>
/// <param name="ReloadAsync">Reloads the configuration. Returns the error text, or null on success.</param>
/// <param name="LeaveAsync">Leaves the gossip pools, and then triggers the agent's shutdown.</param>
/// <param name="ServerStats">Returns the server's statistics by group and name.</param>
public sealed record ProcessControl(
    Func<CancellationToken, ValueTask<string?>> ReloadAsync,
    Func<ValueTask> LeaveAsync,
    Func<IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>> ServerStats
);

/// <summary>The information about the process and its host that endpoints can read.</summary>
/// <param name="SurveyAsync">Examines the agent and its servers, with a token and its permissions.</param>
/// <param name="Reads">Where the reads of clients are recorded.</param>
/// <param name="ReadersAsync">Collects those records from the agent and its servers.</param>
/// <param name="WriteMachine">Writes a report about the machine: one JSON object.</param>
/// <param name="Threads">The threads of the process.</param>
/// <param name="SubscribeToLog">Subscribes to the log with a minimum level, as JSON or as text.</param>
public sealed record ProcessView(
    Func<string, Authorizer, CancellationToken, ValueTask<RpcResult<ClusterStatus>>> SurveyAsync,
    RecentReads Reads,
    Func<ReaderRequest, Authorizer, CancellationToken, ValueTask<ReaderList>> ReadersAsync,
    Action<Utf8JsonWriter> WriteMachine,
    Func<IReadOnlyList<ThreadUse>> Threads,
    Func<LogLevel, bool, LogSubscription> SubscribeToLog
)
{
    /// <summary>Collects the busiest clients of the agent and its servers, with a token.</summary>
    public Func<string, CancellationToken, Task<IReadOnlyList<AgentClients>>> ClientsAsync { get; init; } =
        static (_, _) => Task.FromResult<IReadOnlyList<AgentClients>>([]);
}
