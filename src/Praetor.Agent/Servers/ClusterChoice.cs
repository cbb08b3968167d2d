using System.Text;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Storage;
using Praetor.Gossip.Pool;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;
using Praetor.ServerCalls;

namespace Praetor.Agent.Servers;

/// <summary>
/// Tells a client agent which servers of the gossip pool it may use. In each round, this driver surveys the pool, lets
/// the <see cref="ChoiceRules"/> decide, reports a move, and saves the agent's own cluster.
/// </summary>
public sealed partial class ClusterChoice(
    GossipPool lan,
    IRemoteServers remote,
    ChoiceSettings settings,
    IDisk disk,
    TimeProvider time,
    ILogger<ClusterChoice> logger
)
{
    private const string FileName = "raft-cluster";

    // Room for more than a thousand node IDs.
    private const int FileBytesMax = 64 << 10;

    // Gossip does not announce an election or a new Raft peer. Both usually follow soon after a change of the members.
    private static readonly Backoff Rounds = new(TimeSpan.FromMilliseconds(250), TimeSpan.FromSeconds(20));
    private static readonly Backoff RoundsBesideOtherServers = Rounds with { Max = TimeSpan.FromSeconds(5) };

    // Only a restore of another cluster's snapshot changes the origin, and thousands of agents may ask for it.
    private static readonly TimeSpan OriginAgeMax = TimeSpan.FromMinutes(5);

    private readonly ChoiceRules _rules = new(settings.EnforcesAcls);
    private readonly ClusterQueries _queries = new(remote, settings, time);
    private readonly WakeSignal _wake = new(time);
    private readonly RateLimitedLog _warnings = new(time, TimeSpan.FromMinutes(1));
    private readonly long _began = time.GetTimestamp();
    private int _rounds;

    // Only the loop writes the fields below.
    private volatile ChoiceState _state = new ChoiceState.New();
    private TimeSpan _originExpiry;
    private string? _saved;

    private TimeSpan Now => time.GetElapsedTime(_began);

    /// <summary>Reads the agent's own cluster from before its restart. With a damaged file, it chooses as a new agent.</summary>
    public void Load()
    {
        try
        {
            _saved = ReplacedFile.ReadText(disk, FileName, FileBytesMax);
            if (_saved is not null)
            {
                _state = new ChoiceState.Home(
                    OwnCluster.Parse(_saved, settings.EnforcesAcls) ?? throw new StorageException("the file is damaged")
                );
            }
        }
        catch (StorageException failure)
        {
            LogNotLoaded(logger, $"{disk.Description}/{FileName}", failure.Message);
        }
    }

    /// <summary>
    /// Whether the agent may send requests to a server. A new agent does not wait for its first choice, unless it sees
    /// several clusters. Thread-safe.
    /// </summary>
    public bool Uses(ServerMember server) =>
        _state.Used?.MayCall(server)
        ?? ListServers(MemberStatus.Alive)
            .Select(static it => it.RaftClusterId)
            .OfType<RaftClusterId>()
            .Distinct()
            .Count() < 2;

    /// <summary>Starts a new round if the member is a server. Thread-safe and non-blocking.</summary>
    public void MemberChanged(SerfMember member)
    {
        if (member.Tags.GetValueOrDefault("role") == MemberRoles.Server)
        {
            Volatile.Write(ref _rounds, 0);
            _wake.Raise();
        }
    }

    /// <param name="changed">Called when the results of <see cref="Uses"/> may have changed.</param>
    /// <param name="moved">Called afterwards if the agent's requests may have gone to another cluster before.</param>
    public async Task RunAsync(Action changed, Action moved, CancellationToken stopping)
    {
        while (true)
        {
            var servers = new PoolServers(
                ListServers(MemberStatus.Alive, MemberStatus.Leaving),
                ListServers(MemberStatus.Alive, MemberStatus.Leaving, MemberStatus.Failed)
            );
            var before = _state;
            var survey = ReadFromTags(before, servers) ?? await SurveyAsync(before, servers, stopping);
            var after = _state = _rules.Step(before, survey, Now);
            changed();
            if (HasMoved(before, after, survey))
            {
                moved();
            }

            Report(before, after, survey, servers);
            await SaveAsync(after);
            var rounds = after is ChoiceState.Home && survey.Others.Count == 0 ? Rounds : RoundsBesideOtherServers;
            await _wake.WaitAsync(rounds.After(Interlocked.Increment(ref _rounds)), stopping);
        }
    }

    /// <summary>Surveys without a request if the tags show that the agent's cluster is the only one. Otherwise returns null.</summary>
    private PoolSurvey? ReadFromTags(ChoiceState state, PoolServers servers)
    {
        if (state is not ChoiceState.Home { Used: var own } || (servers.Alive.Count > 0 && Now >= _originExpiry))
        {
            return null;
        }

        if (servers.Alive.Count == 0)
        {
            return new(new(own, ClusterCondition.Gone), []);
        }

        // A failed server counts if it may be a peer, because it then limits the features that the agent accepts.
        var relevant = servers
            .All.Where(it => own.Id is not null && !RaftClusterId.AreDifferent(it.RaftClusterId, own.Id))
            .Union(servers.Alive)
            .ToList();
        if (!relevant.TrueForAll(own.Describes) || servers.Alive.Exists(static it => it.HasAcls) != own.HasAcls)
        {
            return null;
        }

        var peers = own.Id is null ? own.Peers : [.. relevant.Select(static it => it.Id).Distinct()];
        return new(new(own with { Peers = peers }, ClusterCondition.Alive), []);
    }

    private async ValueTask<PoolSurvey> SurveyAsync(ChoiceState state, PoolServers servers, CancellationToken stopping)
    {
        var survey = await _queries.SurveyAsync((state as ChoiceState.Settled)?.Own.Cluster, servers, stopping);
        if (survey.Own is { HasLeader: true, Cluster.Origin: { } origin })
        {
            // A new cluster needs a moment to create its CA, and a cluster without a mesh never does.
            _originExpiry = Now + (origin.Length == 0 && Now < OriginAgeMax ? Now : OriginAgeMax);
        }

        return survey;
    }

    private static bool HasMoved(ChoiceState before, ChoiceState after, PoolSurvey survey) =>
        before switch
        {
            ChoiceState.Away away => UsesFormerHome(after, survey) || after.Used?.Id != away.Other.Id,
            ChoiceState.Settled => !UsesFormerHome(after, survey),
            _ => after.Used is not null && survey.Others.Count > 1,
        };

    /// <summary>
    /// Whether the agent uses the cluster that was its own during the survey. IDs cannot show that, because that
    /// cluster may just have got its ID, and two clusters may both lack one.
    /// </summary>
    private static bool UsesFormerHome(ChoiceState after, PoolSurvey survey) =>
        ReferenceEquals(after.Used, survey.Own?.Cluster);

    private void Report(ChoiceState before, ChoiceState after, PoolSurvey survey, PoolServers servers)
    {
        if (before is not ChoiceState.Settled || after.Used is not { } used)
        {
            return;
        }

        var isUsed = servers.Alive.ToLookup(used.Contains);
        if (after is ChoiceState.Home && !UsesFormerHome(after, survey))
        {
            LogAdopted(logger, Describe(isUsed[true]));
        }
        else if (HasMoved(before, after, survey))
        {
            Action<ILogger, string> log = after is ChoiceState.Away ? LogWentAway : LogReturned;
            log(logger, Describe(isUsed[true]));
        }
        else if (HasWaitedInVain(after) && _warnings.IsDue(out _))
        {
            LogStaying(logger, Describe(isUsed[false]), $"{disk.Description}/{FileName}");
        }
    }

    private bool HasWaitedInVain(ChoiceState state) =>
        state is ChoiceState.Leaderless { Since: var since } && Now - since > ChoiceRules.LeaderlessMax;

    private static string Describe(IEnumerable<ServerMember> servers) =>
        string.Join(", ", servers.Select(static it => $"{it.Name} at {it.Address.Address}"));

    private List<ServerMember> ListServers(params MemberStatus[] statuses) =>
        [
            .. lan
                .View.Members.Where(it => statuses.Contains(it.Status))
                .Select(static it => ServerMember.From(it.Name, it.Address, it.Tags))
                .OfType<ServerMember>(),
        ];

    /// <summary>Saves the agent's own cluster, so that a restart does not make a temporary move permanent.</summary>
    private async ValueTask SaveAsync(ChoiceState state)
    {
        if ((state as ChoiceState.Settled)?.Own.Format() is not { } text || text == _saved)
        {
            return;
        }

        try
        {
            await ReplacedFile.WriteAsync(disk, FileName, Encoding.UTF8.GetBytes(text));
            _saved = text;
        }
        catch (StorageException failure)
        {
            if (_warnings.IsDue(out _))
            {
                LogNotSaved(logger, failure.Message);
            }
        }
    }
}
