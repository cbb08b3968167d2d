using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Agent;
using Praetor.Agent.Events;
using Praetor.Agent.Local;
using Praetor.Agent.Membership;
using Praetor.Agent.RemoteExecution;
using Praetor.Agent.Servers;
using Praetor.Agent.Telemetry;
using Praetor.Configuration;
using Praetor.Configuration.Sources;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Files;
using Praetor.Foundation.Flags;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Network;
using Praetor.Http.Requests;
using Praetor.Http.Routing;
using Praetor.Http.Serving;
using Praetor.Model.Diagnosis;
using Praetor.Model.RemoteExecution;
using Praetor.Model.Rpc;
using Praetor.Model.Snapshots;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Ids;
using Praetor.TestKit.Signing;
using Praetor.TestKit.Tokens;
using Xunit;

namespace Praetor.Http.Tests;

/// <summary>The whole HTTP API on a port of its own, over an agent whose server returns what a test says.</summary>
internal sealed class ScriptedAgent : IServerLink, ISnapshotLink, IAsyncDisposable
{
    private readonly Func<object, object> _response;
    private readonly HttpServer _server;
    private readonly AgentPools _pools;
    private readonly LocalAgent _agent;

    /// <summary>Who reads the agent's log.</summary>
    public LogSubscribers Log { get; } = new();

    private ScriptedAgent(string config, Func<object, object> response)
    {
        _response = response;
        const string NodeId = "6b1d4f9e-0c52-4a7e-9d3b-0d9a6a3b2c11";
        var parsed = LoadConfig(config);
        _pools = new AgentPools(
            LonePool.Create("alpha", MemberTags.InDatacenter(parsed, NodeId), TimeProvider.System),
            Wan: null
        );
        Telemetry = new AgentTelemetry(parsed.Telemetry, "machine", TelemetryClock);
        _agent = new LocalAgent(
            parsed,
            NodeId,
            new AgentSeams
            {
                Server = new StalenessLimit(this),
                Tokens = OpenTokens.Resolver(this, TimeProvider.System),
                Disk = null,
                Probes = [],
                Commands = new NoCommands(),
                Certificates = new SimulatedIssuer(),
                Pools = _pools,
                Time = TimeProvider.System,
                Random = new Random(1),
                Ids = new SeededIdSource(new Random(1)),
                Loggers = NullLoggerFactory.Instance,
                Telemetry = Telemetry,
            }
        );
        var agent = new ApiAgent(
            _agent,
            new ProcessControl(
                static _ => ValueTask.FromResult<string?>(null),
                static () => ValueTask.CompletedTask,
                static () => new SortedList<string, IReadOnlyDictionary<string, string>>()
            ),
            new ProcessView(
                static (_, _, _) => new(RpcError.NoLeader),
                new(countMax: 16, _agent.Time),
                static (_, _, _) => new(ReaderList.Empty),
                static json => json.WriteNullValue(),
                static () => [new ThreadUse(7, "raft-core", "sleeping", TimeSpan.FromSeconds(2))],
                Log.Add
            ),
            this
        );
        Routes = [.. HttpApi.BuildRoutes(new ApiSettings(), agent)];
        _server = HttpApi.Create(
            [new IPEndPoint(IPAddress.Loopback, 0)],
            new ApiSettings(),
            agent,
            NullLoggerFactory.Instance
        );
    }

    /// <inheritdoc/>
    public ValueTask<RpcResult<SavedSnapshot>> SaveAsync(SnapshotRequest request, CancellationToken cancellationToken)
    {
        Requests.Add(request);
        return ValueTask.FromResult(
            _response(request) is RpcError error ? error : RpcResult.Success((SavedSnapshot)_response(request))
        );
    }

    /// <inheritdoc/>
    public async ValueTask<RpcError?> RestoreAsync(
        SnapshotRequest request,
        Stream archive,
        CancellationToken cancellationToken
    )
    {
        using var read = new MemoryStream();
        await archive.CopyToAsync(read, cancellationToken);
        Requests.Add((request, read.ToArray()));
        return _response(request) as RpcError;
    }

    /// <summary>What the API returns.</summary>
    public IReadOnlyList<Route> Routes { get; }

    /// <summary>What the server was asked.</summary>
    public List<object> Requests { get; } = [];

    /// <summary>
    /// The agent's services and checks. No loop of the agent runs, so they cannot be registered by a request.
    /// </summary>
    public LocalState Local => _agent.Local;

    /// <summary>What the pool tells the agent.</summary>
    public AgentEvents Events => _agent.Events;

    /// <summary>What the agent measures. Its loop does not run.</summary>
    public AgentTelemetry Telemetry { get; }

    /// <summary>The clock of the reports.</summary>
    public TimerClock TelemetryClock { get; } = new();

    /// <summary>Asks the API.</summary>
    public HttpClient Client { get; } = new();

    /// <summary>The routes of an agent that never starts, for tests that only read their declarations.</summary>
    public static IReadOnlyList<Route> ListRoutes() => new ScriptedAgent("", static _ => RpcError.NoLeader).Routes;

    /// <param name="config">The agent's configuration, beside <c>-dev</c>.</param>
    /// <param name="response">The server's response to a request: a reply, or an error.</param>
    public static async Task<ScriptedAgent> StartAsync(string config, Func<object, object> response)
    {
        var agent = new ScriptedAgent(config, response);
        await agent._server.StartAsync(CancellationToken.None);
        agent.Client.BaseAddress = new Uri($"http://{agent._server.BoundAddresses.OfType<IPEndPoint>().Single()}");
        return agent;
    }

    public ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        Requests.Add(request!); // No caller passes null.
        return ValueTask.FromResult(
            _response(Requests[^1]) switch
            {
                RpcError error => error,
                var reply => RpcResult.Success((TReply)reply),
            }
        );
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _server.StopAsync(CancellationToken.None);
        await _server.DisposeAsync();
        await _pools.DisposeAsync();
        Telemetry.Dispose();
    }

    private static AgentConfig LoadConfig(string text)
    {
        var flags = new AgentFlags();
        string[] line = ["-dev", "-node=alpha", "-hcl", text];
        Assert.True(flags.Set.Parse(line) == FlagOutcome.Parsed, flags.Set.Error);
        var outcome = AgentConfigLoader.Load(flags.Input, new NoFiles(), new Loopback());
        return outcome.Config ?? throw new InvalidOperationException(outcome.ErrorText);
    }

    private sealed class NoFiles : IConfigFiles
    {
        public ConfigPathKind Examine(string path, out string reason)
        {
            reason = "no such file or directory";
            return ConfigPathKind.Unreadable;
        }

        public IReadOnlyList<string>? List(string directory, out string reason)
        {
            reason = "";
            return [];
        }

        public string? Read(string path, out string reason)
        {
            reason = "no such file or directory";
            return null;
        }
    }

    private sealed class NoCommands : ICommandRunner
    {
        public Task<int> RunAsync(
            RemoteExecJob job,
            Func<ReadOnlyMemory<byte>, CancellationToken, ValueTask> output,
            CancellationToken cancellationToken
        ) => throw new IOException("no commands in tests");
    }

    private sealed class Loopback : IHostNetwork
    {
        public string HostName => "machine";

        public IReadOnlyList<InterfaceAddress> Addresses() =>
            [new InterfaceAddress("lo", 1, IPAddress.Loopback, 8, true, true, false)];
    }
}
