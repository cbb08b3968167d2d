using System.Globalization;
using System.Net;
using Praetor.Acl.Tokens;
using Praetor.Consensus;
using Praetor.Model;
using Praetor.Model.Rpc;
using Praetor.TestKit.Simulation;
using Praetor.TestKit.Storage;

namespace Praetor.Simulation.Servers;

/// <summary>What outlives the crashes of a server: its identity, its address and its disk.</summary>
internal sealed class ServerSlot(ServerWorld world, int number) : ICallTarget
{
    public const int WanPort = 8302;
    private const int ServerPort = 8300;
    private const int GossipPort = 7946;

    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(3);

    public int Number { get; } = number;

    public string Name { get; } = $"node-{number}";

    public string Datacenter { get; init; } = $"dc{(number - 1) / ServerWorld.Count + 1}";

    public AgentTokens Tokens { get; } = new();

    public ServerId Id { get; init; } = new($"00000000-0000-4000-8000-{number:D12}");

    public IPEndPoint Address { get; } = new(new IPAddress([10, 0, 0, (byte)number]), ServerPort);

    public IPEndPoint GossipAddress => new(Address.Address, GossipPort);

    public IPEndPoint WanAddress => new(Address.Address, WanPort);

    public SimDisk Disk { get; set; } =
        new(new Random(world.Time.Random.Next()), world.Time) { KeepsReservedSpace = true };

    /// <summary>Its tag <c>build</c>, by which the others tell Praetor from Consul.</summary>
    public string Build { get; set; } = Release.BuildTag;

    /// <summary>The server that runs; null while it is down.</summary>
    public SimulatedServer? Running { get; private set; }

    public IReadOnlyDictionary<string, string> Tags =>
        new SortedList<string, string>(StringComparer.Ordinal)
        {
            ["role"] = "consul",
            ["dc"] = Datacenter,
            ["id"] = Id.Value,
            ["port"] = ServerPort.ToString(CultureInfo.InvariantCulture),
            ["expect"] = ServerWorld.Count.ToString(CultureInfo.InvariantCulture),
            ["build"] = Build,
        }
            .Concat(world.IsFederated ? [] : [new("grpc_tls_port", "8503")])
            .Concat(KnowsFederationStates ? [new("ft_fs", "1")] : [])
            .ToDictionary();

    /// <summary>Whether the server announces support for federation states at its next start.</summary>
    public bool KnowsFederationStates { get; set; }

    public async Task StartAsync()
    {
        var process = new SimProcess(world.Time);
        Running = await process.CallAsync(
            async () =>
            {
                var server = new SimulatedServer(world, this, process);
                await server.StartAsync();
                return server;
            },
            CancellationToken.None
        );
    }

    /// <summary>Calls a method; null if the server is down, does not respond in time or crashes meanwhile.</summary>
    public async Task<RpcResult<TReply>?> TryAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request
    )
    {
        if (Running is not { } server)
        {
            return null;
        }

        using var timeout = new CancellationTokenSource(ResponseTimeout, world.Time);
        try
        {
            var result = await server.CallAsync(method, request, timeout.Token);
            return server.HasCrashed ? default(RpcResult<TReply>?) : result;
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <param name="losesPower">Whether what was not synced may be lost, or only the process ends.</param>
    public async Task CrashAsync(bool losesPower)
    {
        if (Running is not { } running)
        {
            return;
        }

        Running = null;
        await running.CrashAsync();
        if (losesPower)
        {
            Disk.Crash();
        }
        else
        {
            Disk.Kill();
        }
    }

    public override string ToString() => Running is { } running ? $"{Name}: {running.Server.Raft}" : $"{Name}: down";
}
