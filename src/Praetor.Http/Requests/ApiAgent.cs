using System.Text.Json;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Agent;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Logging;
using Praetor.Http.Exchanges;
using Praetor.Links;
using Praetor.Links.Readers;
using Praetor.Links.Snapshots;
using Praetor.Model.Diagnosis;
using Praetor.Model.Proxies;
using Praetor.Model.Rpc;

namespace Praetor.Http.Requests;

/// <summary>The agent that the endpoints belong to.</summary>
/// <param name="Agent">The agent they belong to.</param>
/// <param name="Control">What they may have done to the whole process.</param>
/// <param name="Process">What they may see of the process.</param>
/// <param name="Snapshots">Saves and restores the state of the servers.</param>
public sealed record ApiAgent(LocalAgent Agent, ProcessControl Control, ProcessView Process, ISnapshotLink Snapshots)
{
    /// <summary>The proxies that the agent serves or should serve, whatever the caller may read.</summary>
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

    /// <summary>Whether the answer to a request has the <c>wan</c> addresses: it is about another datacenter.</summary>
    internal bool TranslatesFor(ApiExchange exchange) =>
        TranslatesFrom(ReadOptions.DatacenterOf(exchange.Query, Datacenter));

    /// <summary>Whether answers have the <c>wan</c> addresses of what is in a datacenter.</summary>
    internal bool TranslatesFrom(string datacenter) => Agent.Config.Addresses.TranslateWan && datacenter != Datacenter;
}

/// <summary>What an endpoint may have done to the whole process, or ask of its other parts.</summary>
/// <param name="ReloadAsync">Loads the configuration again; why not, or null when it is in effect.</param>
/// <param name="LeaveAsync">Leaves the pools, and then has the agent end, soon.</param>
/// <param name="ServerStats">What the server says of itself, by group and name.</param>
public sealed record ProcessControl(
    Func<CancellationToken, ValueTask<string?>> ReloadAsync,
    Func<ValueTask> LeaveAsync,
    Func<IReadOnlyDictionary<string, IReadOnlyDictionary<string, string>>> ServerStats
);

/// <summary>What an endpoint may see of the process and of its machine.</summary>
/// <param name="SurveyAsync">Examines the agent and its servers, with a token and its rights.</param>
/// <param name="Reads">Where the reads of clients are recorded.</param>
/// <param name="ReadersAsync">Collects those records from the agent and its servers.</param>
/// <param name="WriteMachine">Writes a report about the machine: one JSON object.</param>
/// <param name="Threads">The threads of the process.</param>
/// <param name="SubscribeToLog">Begins to read the log, from a level on; as JSON or as lines.</param>
public sealed record ProcessView(
    Func<string, Authorizer, CancellationToken, ValueTask<RpcResult<ClusterStatus>>> SurveyAsync,
    RecentReads Reads,
    Func<ReaderRequest, Authorizer, CancellationToken, ValueTask<ReaderList>> ReadersAsync,
    Action<Utf8JsonWriter> WriteMachine,
    Func<IReadOnlyList<ThreadUse>> Threads,
    Func<LogLevel, bool, LogSubscription> SubscribeToLog
);
