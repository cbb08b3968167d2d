using Microsoft.Extensions.Logging;
using Praetor.Acl.Tokens;
using Praetor.Consensus;
using Praetor.Consensus.Driver;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Server.Acl.Resolution;
using Praetor.Server.Catalog;
using Praetor.Server.ChangeStreams;
using Praetor.Server.Commands;
using Praetor.Server.ConfigEntries;
using Praetor.Server.Journal;
using Praetor.Server.Leadership;
using Praetor.Server.Probing;
using Praetor.Server.Queries;
using Praetor.Server.RaftPeers;
using Praetor.Server.Requests;
using Praetor.Server.Sessions;
using Praetor.Server.Verification;
using Praetor.Server.Versions;
using Praetor.State;

namespace Praetor.Server;

/// <summary>
/// The objects that the features of a server share: the state store, Raft, and the ways to read and write the state.
/// Only the <c>AddTo</c> method of a feature gets the core. It passes to each handler what that handler needs.
/// </summary>
internal sealed class ServerCore
{
    public ServerCore(ServerSettings settings, RaftOptions raftOptions, ServerSeams seams, CancellationToken leaving)
    {
        Settings = settings;
        Seams = seams;
        LocalId = raftOptions.LocalId;
        LocalAddress = raftOptions.LocalAddress;
        Leaving = leaving;
        Metrics = new ServerMetrics(seams.Meters, settings.Datacenter, Time);
        Directory = new ServerDirectory(seams.Lan, seams.Wan, settings.Datacenter, settings.FederatesThroughGateways)
        {
            RaftPeers = RaftPeers,
            ClusterId = FindClusterId,
        };

        // Raft, and the components that its state machine updates in addition to the store.
        LockDelays = new LockDelays(Time);
        Invalidations = new InvalidationLog(Time, Logger<InvalidationLog>());
        Journal = new JournalRecorder(settings.Journal, new JournalFile(seams.Disk, Logger<JournalFile>()));
        ChangeStreamHistory = new ChangeStreamHistory(Store, settings.MemoryBytes, Time);
        Raft = CreateRaft(raftOptions);
        LostDisk = new LostDisk(this, raftOptions.DirectoryPath);

        // The path of a request.
        Probe = new SelfProbe(this);
        Forwarding = new(Directory, seams.Remote, Store, Raft, Probe, settings, Metrics.Requests, Time, leaving);
        Primary = new PrimaryLink(Forwarding, settings);
        FollowerReads = new(Raft, Directory, seams.Remote, settings, Metrics.Queries, Time, Logger<FollowerReads>());
        UnappliedAcls = new UnappliedChanges(Raft, settings);
        Tokens = CreateTokenResolver();
        Callers = new CallerPermissions(Tokens, namesAuthors: settings.Journal.IsOn);
        Limiter = new RequestLimiter(Raft, Metrics.Requests, Time, Logger<RequestLimiter>());
        Limiter.Apply(settings.RequestLimits);

        // Reads.
        Queries = CreateQueries();
        Jitter = new Jitter(NewRandom());
        StateWait = new StateWait(Raft, settings, Time, Jitter);

        // Writes.
        Quota = new StateQuota(Store, LockDelays, settings, Time, Logger<StateQuota>());
        VersionLimits = new VersionLimits(Store, Raft, Directory);
        VersionGate = new VersionGate(Raft, VersionLimits, settings, Logger<VersionGate>());
        Proposals = new Proposals(Raft, Store, Quota, VersionGate);
        RecordLocks = new RecordLocks(settings.Acl.Enabled, Tokens.StillHasAsync);
        ConfigEntryWrites = new ConfigEntryWrites(Store, Proposals, VersionLimits, seams.ValidateRendering);

        Methods = new MethodTable(Metrics.Methods);
        LeaderTasks = new LeaderTasks(seams.Threads, Time);
        FollowerReads.AddTo(Methods);
        Probe.AddTo(Methods);
    }

    public ServerSettings Settings { get; }

    public ServerSeams Seams { get; }

    public TimeProvider Time => Seams.Time;

    /// <summary>This server's ID in Raft.</summary>
    public ServerId LocalId { get; }

    /// <inheritdoc cref="RaftOptions.LocalAddress"/>
    public string LocalAddress { get; }

    /// <summary>Cancelled when the server is about to stop. It ends the waits of requests.</summary>
    public CancellationToken Leaving { get; }

    public ServerMetrics Metrics { get; }

    public ServerDirectory Directory { get; }

    public StateStore Store { get; } = new();

    public LockDelays LockDelays { get; }

    public InvalidationLog Invalidations { get; }

    public StateHashes Hashes { get; } = new();

    public JournalRecorder Journal { get; }

    public ChangeStreamHistory ChangeStreamHistory { get; }

    public RaftNode Raft { get; }

    public LostDisk LostDisk { get; }

    public StateQuota Quota { get; }

    public VersionLimits VersionLimits { get; }

    public VersionGate VersionGate { get; }

    public Proposals Proposals { get; }

    public RecordLocks RecordLocks { get; }

    public ConfigEntryWrites ConfigEntryWrites { get; }

    public SelfProbe Probe { get; }

    public RequestForwarding Forwarding { get; }

    public PrimaryLink Primary { get; }

    public FollowerReads FollowerReads { get; }

    public UnappliedChanges UnappliedAcls { get; }

    public TokenResolver Tokens { get; }

    public CallerPermissions Callers { get; }

    public BlockingQuery Queries { get; }

    public Jitter Jitter { get; }

    public StateWait StateWait { get; }

    public RequestLimiter Limiter { get; }

    /// <summary>Features add their RPC methods here.</summary>
    public MethodTable Methods { get; }

    /// <summary>Features add the work that only the leader does here.</summary>
    public LeaderTasks LeaderTasks { get; }

    /// <summary>Features add the loops that run on every server here.</summary>
    public List<(string Name, Func<CancellationToken, Task> RunAsync)> Loops { get; } = [];

    public ILogger<T> Logger<T>() => Seams.Loggers.CreateLogger<T>();

    /// <summary>Creates a separate generator, because Random is not thread-safe.</summary>
    public Random NewRandom() => new(Seams.Random.Next());

    private ServerConfiguration RaftPeers() => Raft.View.Configuration;

    private RaftClusterId? FindClusterId() => Raft.Identity.Id;

    private RaftNode CreateRaft(RaftOptions options) =>
        new(
            options with
            {
                MemoryBytes = MemoryShares.RaftLog.ToBytes(Settings.MemoryBytes),
                ClusterVersionMax = Settings.ClusterVersionMax,
            },
            new RaftSeams
            {
                Disk = Seams.Disk,
                Machine = new ServerStateMachine(
                    Store,
                    LockDelays,
                    Invalidations,
                    Hashes,
                    Metrics.Commands,
                    Logger<ServerStateMachine>(),
                    Journal
                )
                {
                    ClusterVersionMax = Settings.ClusterVersionMax,
                    ChangeStreamHistory = ChangeStreamHistory,
                    LockDelayFile = new LockDelayFile(LockDelays, Seams.Disk, Logger<LockDelayFile>()),
                },
                Time = Time,
                Random = Seams.Random,
                Threads = Seams.Threads,
                Loggers = Seams.Loggers,
                Dialer = Seams.RaftDialer,
                Peers = Directory,
                Meters = Seams.Meters,
            }
        );

    private BlockingQuery CreateQueries() =>
        new(Store, Raft, Probe, Settings, Time, NewRandom(), Logger<BlockingQuery>(), Metrics.Queries, Leaving);

    private TokenResolver CreateTokenResolver()
    {
        var newTokens = new NewTokenWait(Store, Forwarding, Settings, Time);
        return new TokenResolver(
            Settings.Acl,
            new TokenSeams
            {
                NodeName = Settings.NodeName,
                Datacenter = Settings.Datacenter,
                State = new AclState(Store, Raft, newTokens, UnappliedAcls, Settings, Time),
                Servers = Primary,
                ServersDatacenter = Settings.PrimaryDatacenter,
                AgentTokens = Seams.AgentTokens,
                Time = Time,
                Loggers = Seams.Loggers,
                Meters = Seams.Meters,
            }
        );
    }
}
