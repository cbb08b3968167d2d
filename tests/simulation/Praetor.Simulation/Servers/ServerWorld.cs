using System.Net;
using Praetor.Model.Rpc;
using Praetor.Server;
using Praetor.TestKit.Consensus;
using Praetor.TestKit.Metrics;
using Praetor.TestKit.Network;
using Praetor.TestKit.Pools;
using Praetor.TestKit.Signing;
using Praetor.TestKit.Simulation;

namespace Praetor.Simulation.Servers;

/// <summary>
/// Three whole servers for each datacenter on one thread, with one clock, simulated disks and a simulated network: a
/// run follows from its seed.
/// </summary>
internal sealed class ServerWorld
{
    public const int Count = 3;

    private static readonly TimeSpan HappensWithin = TimeSpan.FromMinutes(5);

    private readonly int _seed;
    private readonly List<ServerSlot> _slots;

    public ServerWorld(int seed, int datacenters = 1)
    {
        _seed = seed;
        Pools = new PoolWorld(seed);
        _slots = [.. Enumerable.Range(1, Count * datacenters).Select(number => new ServerSlot(this, number))];
    }

    /// <summary>Changes the settings of each server that starts.</summary>
    public Func<ServerSettings, ServerSettings> Configure { get; init; } = static settings => settings;

    /// <summary>Whether the datacenters join in a WAN pool. Otherwise they are clusters that can peer.</summary>
    public bool IsFederated { get; init; } = true;

    /// <summary>Where the servers create their instruments; null if no test reads them.</summary>
    public Measurements? Measurements { get; init; }

    /// <summary>
    /// Sees each call that a server makes to another. An <see cref="RpcError"/> or a reply that it returns replaces the
    /// response.
    /// </summary>
    public Func<RpcMethod, object?> Intercept { get; set; } = static _ => null;

    /// <summary>How fast each connection of Raft takes requests; null for no limit.</summary>
    public int? RaftBytesPerSecond { get; set; }

    /// <summary>
    /// Whether a message of so many bytes is dropped on a connection that the first address has opened to the second.
    /// Gossip is not affected.
    /// </summary>
    public Func<IPEndPoint, IPEndPoint, int, bool> Drops { get; set; } = static (_, _, _) => false;

    /// <summary>How much longer a call to the server takes, because that server is busy.</summary>
    public Func<IPEndPoint, TimeSpan> CallDelay { get; set; } = static _ => TimeSpan.Zero;

    /// <summary>A server that responds to no call and keeps its connections open; null if none does.</summary>
    public ServerSlot? Hanging { get; set; }

    /// <summary>One for all servers, so that no two make the same key.</summary>
    public SimulatedIssuer Issuer { get; } = new();

    /// <summary>What is outside of the cluster, for all servers.</summary>
    public SimulatedWeb Web { get; } = new();

    public PoolWorld Pools { get; }

    public SimWorld Time => Pools.World;

    public IReadOnlyList<ServerSlot> Slots => _slots;

    /// <summary>The servers that run.</summary>
    public IEnumerable<SimulatedServer> Running => Slots.Select(static slot => slot.Running).OfType<SimulatedServer>();

    /// <summary>The server that leads and has applied all that was committed before.</summary>
    public ServerSlot? Leader => FindLeader("dc1");

    /// <inheritdoc cref="Leader"/>
    public ServerSlot? FindLeader(string datacenter) =>
        Slots.FirstOrDefault(slot => slot.Datacenter == datacenter && slot.Running?.Server.Raft.IsReadyLeader == true);

    /// <summary>Adds a server, which may have the address of a server that is down.</summary>
    public void Add(ServerSlot slot) => _slots.Add(slot);

    public SimulatedServer? Find(string address) => Running.FirstOrDefault(server => $"{server.Address}" == address);

    public bool Reaches(IPEndPoint from, IPEndPoint to) =>
        Pools.Network.GetSide(from.Address) == Pools.Network.GetSide(to.Address);

    /// <summary>Runs a scenario to its end.</summary>
    /// <exception cref="SimulationException">
    /// It failed; names the seed, the time and what the servers logged last.
    /// </exception>
    public void Run(Func<Task> scenario)
    {
        try
        {
            Pools.Run(_ => scenario());
        }
        catch (Exception failure)
        {
            // Whatever it is, it is what the run has found.
            throw new SimulationException(
                $"seed {_seed}, {Time.Now}: {failure.Message}{Environment.NewLine}{this}",
                failure
            );
        }
    }

    /// <summary>Lets the time pass that a connection of Raft needs for so many bytes.</summary>
    public Task TransmitAsync(int bytes, CancellationToken cancellationToken) =>
        RaftBytesPerSecond is { } speed
            ? Task.Delay(TimeSpan.FromMilliseconds(1 + bytes * 1000L / speed), Time, cancellationToken)
            : Task.CompletedTask;

    /// <summary>Waits while a message is dropped, as TCP does.</summary>
    public async Task RetransmitAsync(IPEndPoint from, IPEndPoint to, int bytes, CancellationToken cancellationToken)
    {
        while (Drops(from, to, bytes))
        {
            await Task.Delay(TimeSpan.FromSeconds(1), Time, cancellationToken);
        }
    }

    /// <summary>Lets time pass until something is so.</summary>
    public async Task UntilAsync(string what, Func<Task<bool>> isSo)
    {
        var until = Time.Now + HappensWithin;
        while (!await isSo())
        {
            foreach (var server in Running)
            {
                server.ThrowIfFailed();
            }

            if (Time.Now > until)
            {
                throw new TimeoutException($"Never happened: {what}");
            }

            await Pools.PassAsync(TimeSpan.FromMilliseconds(100));
        }
    }

    /// <summary>The servers, and the end of their logs.</summary>
    public override string ToString() =>
        string.Join(
            '\n',
            Slots.SelectMany(static slot =>
                (slot.Running?.Log.Lines ?? []).TakeLast(12).Select(line => $"  {line}").Prepend($"{slot}")
            )
        );
}
