using System.Globalization;
using System.Net;
using Microsoft.Extensions.Logging.Abstractions;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model;
using Praetor.Platform.Ids;
using Praetor.Platform.Loops;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Snapshots;
using Praetor.TestKit.Gossip;
using Praetor.TestKit.Network;
using Praetor.TestKit.Signing;
using Xunit;

namespace Praetor.Server.Tests.Running;

/// <summary>How a server of a <see cref="ServerCluster"/> is started.</summary>
internal sealed record ClusterServerOptions(string Name, int Port)
{
    public ServerId Id { get; init; } = new($"00000000-0000-4000-8000-{Port:D12}");

    public string Build { get; init; } = Release.BuildTag;

    public int Expect { get; init; }

    public bool IsBootstrap { get; init; }

    public bool IsReadReplica { get; init; }

    public Func<bool> HasSearched { get; init; } = static () => true;

    public Func<IReadOnlyList<IPAddress>> ListJoinAddresses { get; init; } = static () => [];

    /// <summary>Determines the Raft cluster ID that the server creates.</summary>
    public int Seed { get; init; } = Port;

    public IDisk Disk { get; init; } = new MemoryDisk();

    public string Address => $"127.0.0.1:{Port}";

    public IReadOnlyDictionary<string, string> Tags
    {
        get
        {
            var tags = new SortedList<string, string>
            {
                ["role"] = "consul",
                ["dc"] = "dc1",
                ["id"] = Id.Value,
                ["port"] = Port.ToString(CultureInfo.InvariantCulture),
                ["build"] = Build,
            };
            if (Expect > 0)
            {
                tags["expect"] = Expect.ToString(CultureInfo.InvariantCulture);
            }

            if (IsBootstrap)
            {
                tags["bootstrap"] = "1";
            }

            if (IsReadReplica)
            {
                tags["read_replica"] = "1";
            }

            return tags;
        }
    }
}

/// <summary>A server of a <see cref="ServerCluster"/>.</summary>
internal sealed class ClusterServer : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();

    // Read once: another server may still connect while this one is disposed, and _stop gives no token then.
    private readonly CancellationToken _stopping;
    private readonly Background _background = new(
        NullLogger<Background>.Instance,
        (loop, exception) => Assert.Fail($"{loop}: {exception}")
    );
    private readonly GossipPool _lan;
    private readonly PraetorServer _server;

    public ClusterServer(ClusterServerOptions options, ServerCluster cluster)
    {
        Options = options;
        _stopping = _stop.Token;
        _lan = LonePool.Create(options.Name, options.Tags, TimeProvider.System, keys: null, Network);
        _server = new PraetorServer(
            new ServerSettings
            {
                NodeName = options.Name,
                Datacenter = "dc1",
                BootstrapExpect = options.IsBootstrap ? 1 : options.Expect,
            },
            new RaftOptions
            {
                LocalId = options.Id,
                LocalAddress = options.Address,
                HeartbeatInterval = TimeSpan.FromMilliseconds(50),
                ElectionTimeout = TimeSpan.FromSeconds(2),
                LeaderLease = TimeSpan.FromMilliseconds(1500),
            },
            new ServerSeams
            {
                // These servers have no proxies.
                ValidateRendering = static _ => null,
                Disk = options.Disk,
                Lan = _lan,
                HasSearched = options.HasSearched,
                ResolveJoinAddresses = _ => Task.FromResult(options.ListJoinAddresses()),
                Time = TimeProvider.System,
                Random = new Random(options.Seed),
                Ids = new RandomIdSource(),
                Threads = new DedicatedThreads(),
                Servers = static () => [],
                Remote = cluster,
                Web = new SimulatedWeb(),
                Certificates = new SimulatedIssuer(),
                RemoteSubscriptions = new UnreachableServers(),
                RaftDialer = cluster,
                SnapshotDialer = cluster,
                Loggers = cluster.Log,
            }
        );
    }

    public ClusterServerOptions Options { get; }

    public SilentTransport Network { get; } = new(new IPEndPoint(IPAddress.Loopback, 8301));

    /// <summary>How many members this server sees alive.</summary>
    public int MemberCount => _lan.View.CountMembers(MemberStatus.Alive);

    public RaftView Raft => _server.Raft;

    public IServerLink Link => _server.Link;

    public ISnapshotLink Snapshots => _server.Snapshots;

    /// <summary>Ends what clients wait for, as a server does that is about to stop.</summary>
    public void EndWaits() => _server.EndWaits();

    public async Task StartAsync()
    {
        await _server.StartAsync(CancellationToken.None);
        _lan.Run(_background, _stopping);
        _server.Run(_background, _stopping);
        _background.Run("lan events", ForwardEventsAsync, _stopping);
    }

    /// <summary>
    /// Serves a connection of Raft until either side is gone. A server that has stopped closes it at once.
    /// </summary>
    public void Serve(Stream connection) => Serve(connection, _server.ServeRaftAsync);

    /// <summary>Serves a connection for one snapshot.</summary>
    public void ServeSnapshot(Stream connection) =>
        Serve(
            connection,
            (stream, stopping) => SnapshotConnection.ServeAsync(stream, Snapshots, TimeProvider.System, stopping)
        );

    private void Serve(Stream connection, Func<Stream, CancellationToken, Task> serve) =>
        _background.Run(
            "connection",
            async stopping =>
            {
                await using (connection)
                {
                    try
                    {
                        await serve(connection, stopping);
                    }
                    catch (Exception ended)
                        when (ended is IOException or WireFormatException or InvalidOperationException)
                    {
                        // The other side is gone.
                    }
                }
            },
            _stopping
        );

    public async ValueTask DisposeAsync()
    {
        _server.EndWaits();
        await _stop.CancelAsync();
        await _background.StoppedAsync();
        await _server.DisposeAsync();
        await _lan.DisposeAsync();
        _stop.Dispose();
    }

    public override string ToString() => $"{Options.Name}: {Raft}, {string.Join(", ", Raft.Configuration.Servers)}";

    /// <summary>Wakes the server's loops when members change, as the agent does.</summary>
    private async Task ForwardEventsAsync(CancellationToken stopping)
    {
        while (await _lan.Events.WaitToReadAsync(stopping))
        {
            while (_lan.Events.TryRead(out var happened))
            {
                if (happened is SerfEvent.Member change)
                {
                    _server.MemberChanged(change);
                }
            }
        }
    }
}
