using System.Threading.Channels;
using Microsoft.Extensions.Logging;
using Praetor.Consensus.Core;
using Praetor.Consensus.Identity;
using Praetor.Consensus.Log;
using Praetor.Consensus.Snapshots;
using Praetor.Consensus.Transport;
using Praetor.Foundation;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Foundation.Wire;

namespace Praetor.Consensus.Driver;

/// <summary>
/// A Raft server. It owns the core, the log, the snapshots and their loops. Call <see cref="StartAsync"/>, then
/// <see cref="RunAsync"/>. While the node runs, any thread may call the other members.
/// </summary>
/// <param name="options">The node's settings.</param>
/// <param name="seams">The disk, clock, network and other dependencies.</param>
public sealed partial class RaftNode(RaftOptions options, RaftSeams seams) : IAsyncDisposable
{
    private readonly CoreInbox _inbox = new(new LogMemory(options.MemoryBytes, seams.Time));
    private readonly RaftMetrics _metrics = new(seams.Meters, seams.Time);
    private readonly long _started = seams.Time.GetTimestamp();
    private RaftDisk? _disk;
    private CoreLoop? _core;
    private LogLoop? _log;
    private ApplyLoop? _apply;
    private SnapshotLoop? _snapshots;
    private DurableIndexLoop? _mark;
    private OldEntriesLoop? _oldEntries;
    private RaftTransport? _transport;
    private MessageCodec? _codec;
    private RequestReceiver? _receiver;
    private LogIndex _lastAtStart;
    private volatile bool _hasCaughtUp;

    /// <summary>The latest view; never waits.</summary>
    public RaftView View
    {
        get
        {
            var view = Started(_core).View;
            return view with { Applied = Applied, LastContact = LastContact(view) };
        }
    }

    /// <summary>The last entry the state machine has seen; cheaper than <see cref="View"/>.</summary>
    public LogIndex Applied => Started(_apply).Applied;

    /// <summary>
    /// Whether this server is the leader and has applied all entries of earlier terms, so that its reads are current.
    /// Allocates nothing.
    /// </summary>
    public bool ServesNewest =>
        Started(_core).View is { IsReadyLeader: true, Term: var term } && Started(_apply).LedTerm == term;

    /// <summary>
    /// Whether the state is at least as new as before the last start. Until a leader says how much of the log is
    /// committed, the state is only the snapshot, which may be days old. Once true it stays so, and allocates nothing.
    /// </summary>
    public bool HasCaughtUp
    {
        get
        {
            // A new leader may have truncated the log, which could then take long to reach its former length.
            if (
                !_hasCaughtUp
                && View is { LastContact: not null, Applied.Value: > 0 } view
                && view.Applied >= LogIndex.Min(_lastAtStart, view.LastLog)
            )
            {
                _hasCaughtUp = true;
            }

            return _hasCaughtUp;
        }
    }

    /// <summary>
    /// How old this server's state may be: the time since it last heard from the leader, or since it fell behind if
    /// that is longer. A former leader counts from its last contact with a quorum. Zero on a leader whose lease holds,
    /// and before the first contact with a leader. Allocates nothing.
    /// </summary>
    public TimeSpan StateAge =>
        Started(_core) is { View.IsReadyLeader: false, KeptUpAt: { } at }
            ? seams.Time.GetElapsedTime(_started) - at
            : TimeSpan.Zero;

    /// <summary>The current term. Allocates nothing.</summary>
    public Term Term => Started(_core).View.Term;

    /// <summary>Whether this server knows the leader. Allocates nothing.</summary>
    public bool KnowsLeader => Started(_core).View.Leader is not null;

    /// <summary>
    /// Holds at most the latest change of <see cref="Leadership"/>, published when the state machine
    /// has applied everything that was committed before it. One reader: the loop that starts the leader's tasks.
    /// </summary>
    public ChannelReader<Leadership> LeadershipChanges => Started(_core).Leaderships;

    /// <summary>Opens the log and restores the newest snapshot. The node does not contact other servers yet.</summary>
    /// <exception cref="StorageException">The disk fails, is corrupt, or holds a Consul raft.db.</exception>
    public async ValueTask StartAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var logger = seams.Loggers.CreateLogger<RaftNode>();
        _disk = await OpenDiskAsync(logger);
        if (PeersFile.Read(seams.Disk, options.DirectoryPath) is { } raftPeers)
        {
            _disk = await RecoverClusterAsync(_disk, raftPeers, logger, cancellationToken);
        }

        PeersFile.WriteInfo(seams.Disk, options.DirectoryPath);
        var recovered = _disk.Recovered;
        CheckOwnId(logger, recovered.Configurations.Latest);
        Identity.Load(hasLog: recovered.Tail.Last != default);
        RestoreNewestSnapshot(_disk);
        _log = new LogLoop(_disk.Log, _inbox, seams.Time, _metrics, logger);
        _mark = new DurableIndexLoop(_disk.Mark, seams.Time, logger);
        _apply = new ApplyLoop(
            seams.Machine,
            _disk.Log,
            _disk.Snapshots,
            recovered.Snapshot,
            Identity,
            seams.Time,
            _metrics,
            logger
        );
        _snapshots = new SnapshotLoop(
            options,
            _apply,
            _disk.Snapshots,
            _inbox,
            recovered.Snapshot.Index,
            seams.Time,
            _metrics,
            logger
        );
        var core = new RaftCore(CoreOptions(options), recovered, seams.Random, seams.Time.GetElapsedTime(_started));
        _senders = new SenderCheck(options, Identity, () => Started(_core).View, seams.Peers, seams.Time, logger);
        _codec = new MessageCodec(options.LocalId, options.LocalAddress, _senders);
        _transport = NewTransport(_codec, _disk.Snapshots, logger);
        _oldEntries = new OldEntriesLoop(_disk.Log, _inbox, core.Options.BatchBytesMax, logger);
        _core = new CoreLoop(
            core,
            _inbox,
            _log,
            _apply,
            _snapshots,
            _transport,
            _oldEntries,
            seams.Time,
            _started,
            _metrics,
            logger
        );
        _lastAtStart = _core.View.LastLog;
        _receiver = new RequestReceiver(_inbox, () => _core.View, _disk.Snapshots, _transport, seams.Time, _metrics);
        _metrics.Observe(this, new OldestEntry(_disk.Log, seams.Time));
    }

    /// <summary>
    /// The entries that follow the restored snapshot; the last ones may never be committed. Only before
    /// <see cref="RunAsync"/>.
    /// </summary>
    /// <exception cref="StorageException">The disk fails.</exception>
    public IEnumerable<LogEntry> UnappliedEntries() =>
        Started(_disk).BatchesAfterSnapshot().SelectMany(static batch => batch);

    /// <summary>
    /// Reads a range of entries from the disk. Null unless all are among <see cref="RaftView.Stored"/>.
    /// </summary>
    /// <exception cref="StorageException">The disk fails, or an entry is damaged.</exception>
    public uint? ComputeChecksum((LogIndex First, LogIndex Last) range) =>
        View.Stored is var stored && stored.First <= range.First && range.Last <= stored.Last
            ? RangeChecksum.Compute(Started(_disk).Log, range)
            : null;

    /// <summary>
    /// Runs the node's loops until shutdown. If a loop fails, for example because of a disk error, this task fails and
    /// the process must exit. All waiting callers are told that the node has stopped.
    /// </summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var (core, log, apply, snapshots) = (Started(_core), Started(_log), Started(_apply), Started(_snapshots));
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(stopping);

        List<Task> loops =
        [
            seams.Threads.RunAsync("raft-log", log.RunAsync, ending.Token),
            seams.Threads.RunAsync("raft-apply", apply.RunAsync, ending.Token),
            seams.Threads.RunAsync("raft-snapshot", snapshots.RunAsync, ending.Token),
            seams.Threads.RunAsync("raft-core", token => core.RunAsync(seams.Threads, token), ending.Token),
            seams.Threads.RunAsync("raft-mark", Started(_mark).RunAsync, ending.Token),
            seams.Threads.RunAsync("raft-old-entries", Started(_oldEntries).RunAsync, ending.Token),
            Started(_transport).RunAsync(ending.Token),
        ];
        await Task.WhenAny(loops);

        // One loop has stopped or failed, and the other loops cannot continue without it.
        ending.Cancel();
        await Task.WhenAll(loops);
    }

    /// <summary>
    /// Serves a connection that another server has opened for Raft, after the type byte. Completes when it has ended;
    /// the caller closes the stream.
    /// </summary>
    /// <exception cref="IOException">The connection broke.</exception>
    /// <exception cref="WireFormatException">The other server sent something that is not Raft.</exception>
    public Task ServeAsync(Stream connection, CancellationToken cancellationToken) =>
        new IncomingConnection(connection, Started(_codec), Started(_receiver)).ServeAsync(cancellationToken);

    /// <summary>
    /// Bootstraps a cluster. Each of its servers must be given the same configuration, with the servers in the same
    /// order. The request is rejected if this server has a log already.
    /// </summary>
    public ValueTask<ClusterChangeStatus> BootstrapAsync(
        ServerConfiguration raftPeers,
        CancellationToken cancellationToken
    )
    {
        var request = new PendingBootstrap(raftPeers);
        return SubmitAsync(request, request.Completion, cancellationToken);
    }

    /// <summary>
    /// Adds a server, or changes its suffrage or address. Only one change can be pending. Completes when the new
    /// configuration is committed.
    /// </summary>
    public ValueTask<ClusterChangeStatus> PutServerAsync(RaftServer server, CancellationToken cancellationToken) =>
        ChangeAsync(new MembershipChange.Put(server), cancellationToken);

    /// <summary>
    /// Removes a server from the cluster. A leader that removes itself leads until the removal is committed.
    /// </summary>
    public ValueTask<ClusterChangeStatus> RemoveServerAsync(ServerId server, CancellationToken cancellationToken) =>
        ChangeAsync(new MembershipChange.Remove(server), cancellationToken);

    /// <summary>Changes when snapshots are taken, and how much of the log the next one keeps.</summary>
    public void Apply(SnapshotPolicy policy) => Started(_snapshots).Apply(policy);

    /// <summary>Changes the heartbeat interval, the election timeout and the leader lease.</summary>
    public void UseTimes(RaftOptions times) => _inbox.AddInternal(new RaftInput.TimesChanged(CoreOptions(times)));

    /// <summary>
    /// Asks the leader of a term to step down, which it does if a majority of the voters ask. Null withdraws the request.
    /// </summary>
    public void ObjectToLeader(Term? term) => _inbox.AddInternal(new RaftInput.Objected(term));

    /// <summary>Lets an only voter elect itself now. See <see cref="RaftOptions.WaitsForLeader"/>.</summary>
    public void StopWaitingForLeader() => _inbox.AddInternal(new RaftInput.WaitEnded());

    /// <summary>
    /// Hands the leadership to a voter; null for the voter with the most up-to-date log. Completes when this server no
    /// longer leads.
    /// </summary>
    public ValueTask<ClusterChangeStatus> TransferLeadershipAsync(ServerId? target, CancellationToken cancellationToken)
    {
        var request = new PendingTransfer(target);
        return SubmitAsync(request, request.Completion, cancellationToken);
    }

    /// <summary>Takes a snapshot while writes continue, and completes when the snapshot is durable.</summary>
    public ValueTask<SnapshotMeta> TakeSnapshotAsync(CancellationToken cancellationToken) =>
        Started(_snapshots).TakeAsync(cancellationToken);

    /// <summary>
    /// Opens the state of a snapshot that this node has taken; it may have been deleted if newer ones were taken since.
    /// </summary>
    /// <exception cref="StorageException">It was deleted, or the disk fails.</exception>
    public Stream OpenSnapshot(SnapshotMeta snapshot) => Started(_disk).Snapshots.OpenVerified(snapshot);

    /// <summary>
    /// Closes the files and releases the lock of the directory. Call it after <see cref="RunAsync"/> has ended.
    /// </summary>
    public ValueTask DisposeAsync()
    {
        _disk?.Dispose();
        _metrics.Dispose();
        return ValueTask.CompletedTask;
    }

    private static T Started<T>(T? part)
        where T : class
    {
        Invariant.Check(part is not null, "A node is used after it was started.");
        return part;
    }

    private ValueTask<ClusterChangeStatus> ChangeAsync(MembershipChange change, CancellationToken cancellationToken)
    {
        var request = new PendingChange(change);
        return SubmitAsync(request, request.Completion, cancellationToken);
    }

    private async ValueTask<T> SubmitAsync<TRequest, T>(
        TRequest request,
        TaskCompletionSource<T> completion,
        CancellationToken cancellationToken
    )
        where TRequest : RaftRequest, IPendingRequest
    {
        try
        {
            await _inbox.AddAsync(request, cancellationToken);
        }
        catch (ChannelClosedException)
        {
            request.Stop();
        }

        return await CancellableWait.WaitAsync(completion, cancellationToken);
    }

    /// <summary>
    /// Fails the start of a single server whose ID has changed, because it would wait for a leader forever. Any other
    /// server that is missing from its configuration only logs a warning, because the leader can add it again.
    /// </summary>
    private void CheckOwnId(ILogger logger, ServerConfiguration raftPeers)
    {
        if (raftPeers.Servers.Count == 0 || raftPeers.Find(options.LocalId) is not null)
        {
            return;
        }

        var directory = $"{seams.Disk.Description}/{options.DirectoryPath}";
        RejectChangedId(raftPeers, options, directory);
        var servers = string.Join(", ", raftPeers.Servers.Select(server => $"{server.Id} at {server.Address}"));
        LogNotARaftPeer(logger, options.LocalId, directory, servers);
    }

    internal static void RejectChangedId(ServerConfiguration raftPeers, RaftOptions options, string directory)
    {
        if (raftPeers.Servers is [var only] && only.Id != options.LocalId && only.Address == options.LocalAddress)
        {
            throw new StorageException(
                $"{directory} contains the data of server {only.Id} at {only.Address}, "
                    + $"but the ID of this server is {options.LocalId}. A server must keep its ID. "
                    + $"Start this server with -node-id {only.Id}. If this host is a clone of that server, delete {directory} instead"
            );
        }
    }

    private RaftTransport NewTransport(MessageCodec codec, SnapshotStore snapshots, ILogger logger)
    {
        var dialer = seams.Dialer ?? new NoDialer();
        return new RaftTransport(
            new TransportOptions
            {
                Dialer = dialer,
                Peers = seams.Peers,
                Codec = codec,
                Snapshots = new SnapshotSender(snapshots, dialer, codec, _inbox, seams.Time, logger),
                LeaderProbe = new LeaderProbe(dialer, _inbox.AddInternal, seams.Time, logger),
                ReceiveAsync = (reply, ending) => _inbox.AddMessageAsync(new RaftInput.Received(reply), ending),
                Granted = reply => _inbox.AddInternal(new RaftInput.Received(reply)),
                Threads = seams.Threads,
                Time = seams.Time,
                Logger = logger,
            }
        );
    }

    private async ValueTask<RaftDisk> OpenDiskAsync(ILogger logger)
    {
        var disk = await RaftDisk.OpenAsync(
            seams.Disk,
            new RaftDiskOptions
            {
                DirectoryPath = options.DirectoryPath,
                SegmentBytes = options.SegmentBytes,
                SnapshotsRetained = options.SnapshotsRetained,
                Salt = (uint)seams.Random.NextInt64(1, 1L + uint.MaxValue),
            }
        );
        ReportRecovery(logger, disk);
        return disk;
    }

    private async ValueTask<RaftDisk> RecoverClusterAsync(
        RaftDisk disk,
        ServerConfiguration raftPeers,
        ILogger logger,
        CancellationToken cancellationToken
    )
    {
        LogRecoveringCluster(logger, string.Join(", ", raftPeers.Servers));
        using (disk)
        {
            RestoreNewestSnapshot(disk);
            await ClusterRecovery.RunAsync(disk, seams.Machine, raftPeers, seams.Time.GetUtcNow(), cancellationToken);
        }

        PeersFile.Delete(seams.Disk, options.DirectoryPath);
        LogClusterRecovered(logger);
        return await OpenDiskAsync(logger);
    }

    private void ReportRecovery(ILogger logger, RaftDisk opened)
    {
        foreach (var what in opened.Skipped)
        {
            LogSkipped(logger, what);
        }

        if (opened.Torn is { Bytes: > 0 } torn)
        {
            LogTailCut(logger, $"{seams.Disk.Description}/{torn.Path}", torn.Offset, torn.Bytes);
        }

        if (opened.AcceptedLoss is { } loss)
        {
            LogLossAccepted(logger, loss);
        }
    }

    private void RestoreNewestSnapshot(RaftDisk opened)
    {
        if (opened.NewestSnapshot is { } newest)
        {
            var began = seams.Time.GetTimestamp();
            using var state = opened.Snapshots.Open(newest);
            seams.Machine.Restore(state, newest.Index);
            _metrics.Restored(seams.Time.GetElapsedTime(began));
            seams.Machine.BatchApplied(newest.Index);
        }
    }

    private CoreOptions CoreOptions(RaftOptions times) =>
        new()
        {
            LocalId = options.LocalId,
            WaitsForLeader = options.WaitsForLeader,
            HeartbeatInterval = times.HeartbeatInterval,
            ElectionTimeout = times.ElectionTimeout,
            LeaderLease = times.LeaderLease,
            DiskStallMax = options.DiskStallMax,
            TrailingLogs = options.TrailingLogs,
            KeptEntriesMax = options.CachesLog ? Core.CoreOptions.KeptEntriesDefault : 0,
            KeptBytesMax = _inbox.Memory.CacheBytes,
            EntryBytesMax = options.EntryBytesMax,
        };

    private TimeSpan? LastContact(RaftView view) =>
        view.IsLeader ? TimeSpan.Zero
        : Started(_core).HeardAt is { } at ? seams.Time.GetElapsedTime(_started) - at
        : null;

    /// <summary>The dialer of a node without a network. Every dial fails.</summary>
    private sealed class NoDialer : IRaftDialer
    {
        public ValueTask<Stream> DialAsync(string address, CancellationToken cancellationToken) =>
            throw new IOException("This server has no Raft transport to reach other servers");
    }
}
