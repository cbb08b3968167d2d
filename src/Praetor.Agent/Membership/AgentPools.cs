using System.Diagnostics.Metrics;
using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Configuration;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Text;
using Praetor.Gossip.Encryption;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Coordinates;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>The gossip pools this agent is a member of.</summary>
/// <param name="Lan">The pool of its datacenter.</param>
/// <param name="Wan">
/// The pool of the servers of all datacenters; null for a client agent, or if the pool is disabled.
/// </param>
public sealed record AgentPools(GossipPool Lan, GossipPool? Wan) : IAsyncDisposable
{
    internal const string LanKeyring = "serf/local.keyring";
    private const string WanKeyring = "serf/remote.keyring";

    /// <summary>Opens the sockets and reads keys and snapshots; nothing runs yet.</summary>
    /// <exception cref="TransportException">An address is in use, or does not belong to this host.</exception>
    /// <exception cref="StorageException">The disk fails, or a file is corrupt.</exception>
    public static async ValueTask<AgentPools> OpenAsync(AgentConfig config, string nodeId, PoolWorld world)
    {
        var lanKeys = await KeysAsync(config, world, LanKeyring);
        KeyringFile.WarnAboutMissingKey(lanKeys, config.Encryption, world.Loggers.CreateLogger<GossipPool>());
        var lan = Open(
            PoolSettings.Lan(config, nodeId, lanKeys) with
            {
                KeepKeys = Keep(config, world, LanKeyring),
            },
            new IPEndPoint(config.Addresses.SerfLanBind, config.Ports.SerfLan),
            world
        );
        if (config.Ports.SerfWan <= 0 || !config.Node.Server)
        {
            return new AgentPools(lan, Wan: null);
        }

        try
        {
            var wanKeys = await KeysAsync(config, world, WanKeyring);
            var wan = Open(
                PoolSettings.Wan(config, nodeId, wanKeys) with
                {
                    KeepKeys = Keep(config, world, WanKeyring),
                },
                new IPEndPoint(config.Addresses.SerfWanBind, config.Ports.SerfWan),
                world
            );
            return new AgentPools(lan, wan);
        }
        catch (Exception failure) when (failure is TransportException or StorageException)
        {
            await lan.DisposeAsync();
            throw;
        }
    }

    /// <summary>Replaces the keyring files of an agent whose pools are not open.</summary>
    /// <param name="keys">The keys in base64, with the primary key first.</param>
    /// <exception cref="StorageException">The disk fails.</exception>
    public static async ValueTask SaveKeysAsync(IDisk disk, IReadOnlyList<string> keys, bool isServer)
    {
        byte[][] decoded = [.. keys.Select(KeyringFile.DecodeKey)];
        if (isServer)
        {
            await KeyringFile.SaveAsync(disk, WanKeyring, decoded);
        }

        // This file comes last, because LostKeyring repeats an interrupted attempt only while this file is missing.
        await KeyringFile.SaveAsync(disk, LanKeyring, decoded);
    }

    /// <summary>This agent's network coordinate in its datacenter; null if coordinates are disabled.</summary>
    public NetworkCoordinate? Coordinate => Lan.View.Place is { } place ? CoordinateConversion.ToRecord(place) : null;

    /// <summary>
    /// Whether a server belongs to this agent's Raft cluster, and the leader admits it. The agent sets the function
    /// once, when its role has started.
    /// </summary>
    public Func<ServerMember, bool> IsInOwnCluster { get; set; } = static _ => true;

    /// <summary>Whether another server of the cluster is alive.</summary>
    public bool HasOtherServers => ListOwnServers().Any(it => it.Status == MemberStatus.Alive && it.Name != Lan.Name);

    /// <summary>How many servers of the cluster are alive, this agent included if it is one.</summary>
    public int AliveServers => ListOwnServers().Count(static it => it.Status == MemberStatus.Alive);

    /// <summary>
    /// Whether a live server runs Consul, which logs an error for each call of a method that only Praetor has.
    /// </summary>
    public bool HasConsulServer =>
        ListOwnServers().Any(static it => it.Status == MemberStatus.Alive && !MemberVersion.IsPraetor(it.Tags));

    /// <summary>Lists the servers of this agent's cluster, including those that have failed or left.</summary>
    public IEnumerable<SerfMember> ListOwnServers() =>
        Lan.View.Members.Where(it =>
            ServerMember.From(it.Name, it.Address, it.Tags) is { } server && IsInOwnCluster(server)
        );

    /// <summary>This agent's datacenter and those with servers in the WAN pool, ordered by name.</summary>
    public IReadOnlyList<string> Datacenters() =>
        [
            .. (Wan ?? Lan)
                .View.Members.Where(static member => member.Status != MemberStatus.Left)
                .Select(static member => member.Tags.GetValueOrDefault("dc", ""))
                .Where(static datacenter => datacenter.Length > 0)
                .Distinct(StringComparer.Ordinal)
                .Order(StringComparer.Ordinal),
        ];

    /// <summary>The address in the last request to join a LAN pool, or null.</summary>
    public string? LastJoinAddress { get; private set; }

    /// <summary>Joins the pool of another agent.</summary>
    /// <param name="address">Its address.</param>
    /// <param name="isWan">Whether to join the WAN pool.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The errors in Consul's format; null if it joined.</returns>
    public async ValueTask<string?> JoinAsync(string address, bool isWan, CancellationToken cancellationToken)
    {
        if ((isWan ? Wan : Lan) is not { } pool)
        {
            return "This agent is not in the WAN gossip pool, because it is not a server or because ports.serf_wan is disabled";
        }

        LastJoinAddress = isWan ? LastJoinAddress : address;
        var result = await pool.JoinAsync([address], ignoresOldEvents: true, cancellationToken);
        return result.Joined > 0 ? null : MultiError.Format(result.Errors);
    }

    /// <summary>Marks a failed member as left, in both pools or only in the WAN pool.</summary>
    /// <param name="name">The member's name. For the WAN pool, the datacenter suffix is optional.</param>
    /// <param name="prunes">Whether it is removed from the list of members at once.</param>
    /// <param name="isWanOnly">Whether only the WAN pool is changed.</param>
    /// <param name="datacenter">This agent's datacenter.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>Whether there is such a member.</returns>
    public async ValueTask<bool> ForceLeaveAsync(
        string name,
        bool prunes,
        bool isWanOnly,
        string datacenter,
        CancellationToken cancellationToken
    )
    {
        if (!isWanOnly)
        {
            if (Lan.View.Find(name) is null)
            {
                return false;
            }

            await Lan.ForceLeaveAsync(name, prunes, cancellationToken);
        }

        if (Wan is { } wan && (wan.View.Find(name) ?? wan.View.Find($"{name}.{datacenter}")) is { } member)
        {
            await wan.ForceLeaveAsync(member.Name, prunes, cancellationToken);
            return true;
        }

        return !isWanOnly;
    }

    /// <summary>Starts the pools' loops, which run until the agent stops.</summary>
    public void Run(Background background, CancellationToken stopping)
    {
        Lan.Run(background, stopping);
        Wan?.Run(background, stopping);
    }

    /// <summary>Leaves both pools at the same time, so that other members do not mark this agent as failed. Does
    /// nothing in a pool that was left before.</summary>
    public async ValueTask LeaveAsync(CancellationToken cancellationToken)
    {
        var lan = Lan.LeaveAsync(cancellationToken).AsTask();
        await (Wan is null ? lan : Task.WhenAll(lan, Wan.LeaveAsync(cancellationToken).AsTask()));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (Wan is not null)
        {
            await Wan.DisposeAsync();
        }

        await Lan.DisposeAsync();
    }

    private static GossipPool Open(PoolOptions options, IPEndPoint address, PoolWorld world) =>
        new(
            options,
            new PoolSeams
            {
                Transport = world.Bind(address),
                Names = world.Names,
                Disk = world.Disk,
                Time = world.Time,
                Threads = world.Threads,
                Random = new Random(world.Random.Next()),
                Entropy = world.Entropy,
                Loggers = world.Loggers,
                Meters = world.Meters,
            }
        );

    private static IDisk? KeyDisk(AgentConfig config, PoolWorld world) =>
        config.DevMode || config.Encryption.DisableKeyringFile ? null : world.Disk;

    private static async ValueTask<Keyring?> KeysAsync(AgentConfig config, PoolWorld world, string path)
    {
        var ring = await KeyringFile.LoadAsync(KeyDisk(config, world), path, config.Encryption.Key);

        // The initial key is expected to be outdated after a rotation.
        if (config.Encryption.Key != config.Machines.InitialGossipKey)
        {
            KeyringFile.WarnAboutOtherKeys(ring, config.Encryption.Key, path, world.Loggers.CreateLogger<GossipPool>());
        }

        return ring;
    }

    private static Func<IReadOnlyList<byte[]>, ValueTask>? Keep(AgentConfig config, PoolWorld world, string path) =>
        KeyDisk(config, world) is { } disk ? keys => KeyringFile.SaveAsync(disk, path, keys) : null;
}

/// <summary>The external dependencies of the gossip pools.</summary>
public sealed record PoolWorld
{
    /// <summary>Opens the sockets of an address.</summary>
    /// <exception cref="TransportException">The address is in use, or does not belong to this host.</exception>
    public required Func<IPEndPoint, ITransport> Bind { get; init; }

    /// <summary>Resolves names in addresses to join.</summary>
    public required INameResolver Names { get; init; }

    /// <summary>The disk for snapshots and keys.</summary>
    public required IDisk Disk { get; init; }

    public required TimeProvider Time { get; init; }

    /// <summary>Dedicated threads for probes and acks, which a busy thread pool must not delay.</summary>
    public required ILoopThreads Threads { get; init; }

    /// <summary>For the pools' random choices.</summary>
    public required Random Random { get; init; }

    /// <summary>For the nonces of encrypted messages.</summary>
    public required IEntropy Entropy { get; init; }

    public required ILoggerFactory Loggers { get; init; }

    /// <summary>Null if no metrics are reported.</summary>
    public IMeterFactory? Meters { get; init; }
}
