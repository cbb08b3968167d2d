using System.Net;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Tunnels;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// A member of a gossip pool on a real or simulated network: owns the core, the sockets, the snapshot and their loops.
/// Call <see cref="Run"/> first. After that, any thread may use the pool. Calls that are in progress when the loops
/// stop are cancelled.
/// </summary>
public sealed class GossipPool : IAsyncDisposable
{
    private readonly PoolOptions _options;
    private readonly PoolSeams _seams;
    private readonly PoolInbox _inbox = new();
    private readonly PoolMetrics _metrics;
    private readonly PacketLoop _packets;
    private readonly PoolPaths _paths;
    private readonly PoolStreams _streams;
    private readonly SnapshotLoop? _snapshot;
    private readonly PoolLoop _loop;
    private readonly Rejoin _rejoin;

    /// <summary>Creates the member, and reads the snapshot that it wrote before the restart.</summary>
    /// <exception cref="StorageException">The snapshot cannot be read, or the file is not a snapshot.</exception>
    public GossipPool(PoolOptions options, PoolSeams seams)
    {
        var address = options.Member.Address;
        if (address.Port == 0)
        {
            var port = (ushort)seams.Transport.LocalAddress.Port;
            options = options with { Member = options.Member with { Address = address with { Port = port } } };
        }

        (_options, _seams) = (options, seams);
        _metrics = new PoolMetrics(options.Pool, seams.Meters, seams.Time);
        var logger = seams.Loggers.CreateLogger<GossipPool>();
        var file =
            options.SnapshotPath is { } path && seams.Disk is { } disk
                ? SnapshotFile.Open(disk, path, options.RejoinsAfterLeave)
                : null;
        _rejoin = new Rejoin(this, options, file?.State, seams, logger);
        _snapshot = file is null ? null : new SnapshotLoop(options.Pool, file, _metrics, seams.Time, logger);
        Trials = new PortTrials(options.Layers, seams);
        _packets = new PacketLoop(options, seams, _inbox, Trials, _metrics, logger);
        _paths = new PoolPaths(options.Pool, seams, logger);
        _streams = new PoolStreams(options, seams, _paths, _inbox, _metrics, logger);
        _loop = new PoolLoop(options, seams, _inbox, _streams, _paths, _snapshot, file?.State, _metrics, logger);
        _metrics.Observe(this);
    }

    /// <summary>The pool as this member sees it; never waits.</summary>
    public PoolView View => _loop.View;

    /// <summary>Whether the snapshot of an earlier run lists other members, and this member still tries to reach one.</summary>
    public bool IsRejoining => !_rejoin.IsFinished;

    public PortTrials Trials { get; }

    /// <summary>Whether a join address is this member's own IP address and port. A host name is not resolved.</summary>
    public bool IsOwnAddress(string address) =>
        JoinAddress.ParseLiteral(address, _options.DefaultPort) == _options.Member.Address.Plain();

    public string Name => _options.Member.Name;

    /// <summary>
    /// The current primary key in base64, or null if the pool has no keyring. Any thread may read it.
    /// </summary>
    public string? PrimaryKey => _options.Layers.Keyring is { } keys ? Convert.ToBase64String(keys.Primary) : null;

    /// <summary>The current keys in base64, with the primary key first. Any thread may read them.</summary>
    public IReadOnlyList<string> Keys =>
        [.. (_options.Layers.Keyring?.Keys ?? []).Select(static key => Convert.ToBase64String(key))];

    /// <summary>
    /// Events in order, for one reader, which must not wait. Changes of members are also in <see cref="View"/>, so a
    /// reader that compares the view with its own state misses nothing when events are dropped.
    /// </summary>
    public ChannelReader<SerfEvent> Events => _loop.Events;

    /// <summary>
    /// Makes the pool reach some members through tunnels instead of at their addresses. Call it before
    /// <see cref="Run"/>.
    /// </summary>
    public void UseTunnels(IPoolTunnels tunnels) => _paths.Use(tunnels);

    /// <summary>
    /// Receives another member's packets from a tunnel until the tunnel closes or is idle. The caller must have
    /// authenticated the member.
    /// </summary>
    /// <exception cref="IOException">The tunnel broke or carried an invalid frame.</exception>
    public Task ServePacketsAsync(Stream tunnel, IPAddress from, CancellationToken stopping) =>
        _packets.ServeAsync(tunnel, new IPEndPoint(from, 0), stopping);

    /// <summary>
    /// Serves a stream that another member has opened through a tunnel. The caller has authenticated the member.
    /// </summary>
    public Task ServeStreamAsync(Stream tunnel, IPAddress from, CancellationToken stopping) =>
        _streams.ServeAsync(new TunnelConnection(tunnel, new IPEndPoint(from, 0)), stopping);

    /// <summary>
    /// Starts the loops; they run until stopping. Call <see cref="LeaveAsync"/> before stopping, or the other members
    /// see a failure.
    /// </summary>
    public void Run(Background background, CancellationToken stopping)
    {
        background.Run($"gossip {_options.Pool}", _seams.Threads, _loop.RunAsync, stopping);
        background.Run($"gossip {_options.Pool} packets", _seams.Threads, _packets.RunAsync, stopping);
        background.Run($"gossip {_options.Pool} streams", _streams.AcceptAsync, stopping);
        background.Run($"gossip {_options.Pool} dials", _streams.DialAsync, stopping);
        background.Run($"gossip {_options.Pool} rejoin", _rejoin.RunAsync, stopping);
        background.Run($"gossip {_options.Pool} keyring", _loop.Keys.RunAsync, stopping);
        if (_paths.Packets is { } tunnels)
        {
            background.Run($"gossip {_options.Pool} tunnels", tunnels.RunAsync, stopping);
        }

        if (_snapshot is not null)
        {
            background.Run($"gossip {_options.Pool} snapshot", _snapshot.RunAsync, stopping);
        }
    }

    /// <summary>Joins the pools of the nodes at these addresses, by a push/pull with each.</summary>
    /// <param name="addresses"><c>host</c>, <c>host:port</c>, or these after <c>name/</c>.</param>
    /// <param name="ignoresOldEvents">Whether events from before the join are ignored.</param>
    /// <param name="cancellationToken">Ends the wait; the operation continues.</param>
    public async ValueTask<JoinResult> JoinAsync(
        IReadOnlyList<string> addresses,
        bool ignoresOldEvents,
        CancellationToken cancellationToken
    )
    {
        var joined = 0;
        var errors = new List<string>();
        foreach (var text in addresses)
        {
            IReadOnlyList<GossipAddress> found;
            try
            {
                found = await JoinAddress.ResolveAsync(text, _options.DefaultPort, _seams.Names, cancellationToken);
            }
            catch (TransportException unknown)
            {
                errors.Add($"Failed to resolve {text}: {unknown.Message}");
                continue;
            }

            foreach (var address in found)
            {
                var error = await SubmitAsync<string?>(
                    done => new PoolInput.Join(address, JoinAddress.ParseNode(text), ignoresOldEvents, done),
                    cancellationToken
                );
                if (error is null)
                {
                    joined++;
                }
                else
                {
                    errors.Add($"Failed to join {address}: {error}");
                }
            }
        }

        return new JoinResult(joined, errors);
    }

    /// <summary>Returns the IP addresses that a join address names, unless it names this member or cannot be resolved.</summary>
    public async ValueTask<IEnumerable<IPAddress>> ResolveOthersAsync(string text, CancellationToken cancellationToken)
    {
        try
        {
            var found = await JoinAddress.ResolveAsync(text, _options.DefaultPort, _seams.Names, cancellationToken);
            return found.Where(it => it != _options.Member.Address.Plain()).Select(static it => it.Address);
        }
        catch (TransportException)
        {
            return []; // The join of that address reports the error.
        }
    }

    /// <summary>Leaves the pool. Completes when the leave message was broadcast, or after a timeout.</summary>
    public async ValueTask LeaveAsync(CancellationToken cancellationToken) =>
        await SubmitAsync<string?>(static done => new PoolInput.Leave(done), cancellationToken);

    /// <summary>Broadcasts that a failed member has left for good.</summary>
    /// <param name="name">The member's name.</param>
    /// <param name="prune">Whether all members remove it from their lists at once.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async ValueTask ForceLeaveAsync(string name, bool prune, CancellationToken cancellationToken) =>
        await RequestAsync(new SerfInput.ForceLeave(name, prune), cancellationToken);

    /// <summary>Broadcasts a user event. Returns Serf's error text if it is too large, otherwise null.</summary>
    /// <param name="name">Its name.</param>
    /// <param name="payload">At most <see cref="SerfOptions.UserEventBytesMax"/> together with the name.</param>
    /// <param name="coalesces">Whether a receiver may keep only the last of several events with this name.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public ValueTask<string?> FireEventAsync(
        string name,
        byte[]? payload,
        bool coalesces,
        CancellationToken cancellationToken
    ) => RequestAsync(new SerfInput.FireEvent(name, payload, coalesces), cancellationToken);

    /// <summary>
    /// Changes the tags of this member. Returns Serf's error text if they are too large, otherwise null.
    /// </summary>
    public ValueTask<string?> SetTagsAsync(
        IReadOnlyDictionary<string, string> tags,
        CancellationToken cancellationToken
    ) => RequestAsync(new SerfInput.SetTags(tags), cancellationToken);

    /// <summary>
    /// Changes one tag, and keeps concurrent changes to other tags. Returns Serf's error text if the tags become too
    /// large, otherwise null.
    /// </summary>
    /// <param name="change">A pure function from the old value to the new one. Null means that there is no such tag.</param>
    public ValueTask<string?> ChangeTagAsync(
        string name,
        Func<string?, string?> change,
        CancellationToken cancellationToken
    ) => RequestAsync(new SerfInput.ChangeTag(name, change), cancellationToken);

    /// <summary>Sends a query to members and collects their responses until the query times out.</summary>
    public ValueTask<QueryResult> QueryAsync(PoolQuery query, CancellationToken cancellationToken) =>
        SubmitAsync<QueryResult>(
            done => new PoolInput.StartQuery(query, EndsWithLastResponse: false, done),
            cancellationToken
        );

    /// <summary>Responds to a query that arrived in <see cref="Events"/>. Returns Serf's error text, or null.</summary>
    public ValueTask<string?> RespondAsync(QueryTicket ticket, byte[]? payload, CancellationToken cancellationToken) =>
        RequestAsync(new SerfInput.Response(ticket, payload), cancellationToken);

    /// <summary>
    /// Changes or lists the gossip keys of all members, and waits until all have responded or the query times out.
    /// </summary>
    /// <param name="operation">What to do.</param>
    /// <param name="key">The key; empty to list keys.</param>
    /// <param name="relayFactor">Through how many other members each response is also relayed.</param>
    /// <param name="cancellationToken">Ends the wait; the operation continues.</param>
    public async ValueTask<KeyringResult> ChangeKeysAsync(
        KeyOperation operation,
        byte[] key,
        byte relayFactor,
        CancellationToken cancellationToken
    )
    {
        var query = new PoolQuery
        {
            Name = KeyringResult.GetQueryName(operation),
            Payload = SerfCodec.Encode(new SerfMessage.KeyRequest(key)),
            RelayFactor = relayFactor,
        };
        return KeyringResult.Combine(
            await SubmitAsync<QueryResult>(
                done => new PoolInput.StartQuery(query, EndsWithLastResponse: true, done),
                cancellationToken
            )
        );
    }

    /// <summary>Closes the sockets and the snapshot, after the loops have ended.</summary>
    public async ValueTask DisposeAsync()
    {
        await _seams.Transport.DisposeAsync();
        _snapshot?.Dispose();
        _metrics.Dispose();
    }

    private ValueTask<string?> RequestAsync(SerfInput input, CancellationToken cancellationToken) =>
        SubmitAsync<string?>(done => new PoolInput.Request(input, done), cancellationToken);

    private async ValueTask<T> SubmitAsync<T>(
        Func<TaskCompletionSource<T>, PoolInput> makeInput,
        CancellationToken cancellationToken
    )
    {
        var done = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        await _inbox.AddAsync(makeInput(done), cancellationToken);
        return await CancellableWait.WaitAsync(done, cancellationToken);
    }
}
