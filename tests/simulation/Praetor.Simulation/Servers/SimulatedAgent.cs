using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Praetor.Agent.Membership;
using Praetor.Agent.Servers;
using Praetor.Agent.Streaming;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Membership;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Probing;
using Praetor.TestKit.Pools;

namespace Praetor.Simulation.Servers;

/// <summary>The way of a client agent to its servers: gossip, the choice of a server, shared calls and views.</summary>
internal sealed class SimulatedAgent : IRemoteServers, IRemoteSubscriptions, IDisposable
{
    // Long enough for another client to write while a reply is on its way.
    private const int ReplyMillisecondsMax = 100;

    private readonly ServerWorld _world;
    private readonly SimulatedCalls _calls;
    private readonly RemoteServerLink _remote;
    private readonly ServiceViews _views;
    private readonly SharingMetrics _metrics = new(meters: null);

    public SimulatedAgent(ServerWorld world, int number)
    {
        var (time, random) = (world.Time, world.Time.Random);
        var waits = new WaitSettings(TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(10));
        (_world, Member) = (world, world.Pools.Start(number));
        _calls = new SimulatedCalls(world, Member.Address, static () => false);
        var cluster = new ClusterChoice(
            Member.Pool,
            this,
            new ChoiceSettings(),
            new MemoryDisk(),
            time,
            Member.Logs.CreateLogger<ClusterChoice>()
        );
        _remote = new RemoteServerLink(
            Member.Pool,
            this,
            TimeSpan.FromSeconds(7),
            random,
            time,
            meters: null,
            Member.Logs.CreateLogger<RemoteServerLink>()
        )
        {
            Uses = cluster.Uses,
        };
        var shared = new SharedCalls(_remote, _remote.Current, waits, new Jitter(random), _metrics, time);
        _views = new ServiceViews(
            shared,
            () => _remote.UsableServers,
            this,
            waits,
            random,
            time,
            Member.Logs.CreateLogger<ServiceViews>()
        )
        {
            CheckServer = _remote.Probes.CheckWaiting,
        };
        Link = new StaleReads(shared, _views, "dc1", _metrics, time);
        Member.Run(
            "events",
            new PoolEventLoop(
                Member.Pool,
                change =>
                {
                    _remote.MembersChanged();
                    cluster.MemberChanged(change.Who);
                },
                static () => { },
                static _ => { }
            ).RunAsync
        );
        Member.Run("cluster-choice", stopping => cluster.RunAsync(_remote.MembersChanged, static () => { }, stopping));
        Member.Run("server-choice", _remote.RunAsync);
        Member.Run("server-probes", _remote.RunProbesAsync);
        Member.Run("service-views", _views.RunAsync);
        Member.Run("stale-reads", Link.RunAsync);
    }

    public PoolMember Member { get; }

    public StaleReads Link { get; }

    /// <summary>
    /// Whether its subscriptions deliver nothing and stay open, as when a firewall has forgotten their connection.
    /// </summary>
    public bool AreStreamsSilent { get; set; }

    /// <summary>The address of the server that gets the next call; null if none is known.</summary>
    public string? CurrentServer => _remote.Current()?.Address;

    /// <summary>Whether the agent knows the server, and does not avoid it.</summary>
    public bool MayUse(ServerSlot server) => _remote.UsableServers.Any(it => it.Address == $"{server.Address}");

    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        ServerAddress server,
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        var result = await _calls.CallAsync(server, method, request, cancellationToken);
        await Task.Delay(
            TimeSpan.FromMilliseconds(_world.Time.Random.Next(ReplyMillisecondsMax)),
            _world.Time,
            cancellationToken
        );
        return result;
    }

    /// <summary>
    /// Made of blocking queries at the server, because its feeds continue on the thread pool. No instance is ever
    /// removed.
    /// </summary>
    public async IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(
        ServerAddress server,
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        // A short wait, because a simulated call notices the crash of its server only when it returns.
        var query = new ServiceSpecificRequest
        {
            ServiceName = request.Key,
            AllowStale = true,
            MaxQueryTime = GoDuration.FromSeconds(1),
        };
        yield return new SnapshotBegin();
        while (
            (await CallAsync(server, HealthMethods.ServiceNodes, query, cancellationToken)).TryGet(out var reply, out _)
        )
        {
            while (AreStreamsSilent)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), _world.Time, cancellationToken);
            }

            yield return new InstancesChanged(
                reply.Index,
                [.. (reply.Nodes ?? []).Select(static it => new InstanceChange(it, IsGone: false))]
            );
            if (query.MinQueryIndex == 0)
            {
                yield return new SnapshotEnd(reply.Index);
            }

            query = query with { MinQueryIndex = reply.Index };
        }
    }

    public void Dispose()
    {
        _views.Dispose();
        _remote.Dispose();
        _metrics.Dispose();
    }
}
