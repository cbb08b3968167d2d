using Praetor.Agent.Servers;
using Praetor.Foundation.Ids;
using Xunit;
using static Praetor.Agent.Servers.ChoiceState;

namespace Praetor.Agent.Tests.Servers;

/// <summary>
/// Goal: the rules of decision 22 hold after every accident, and never leave an agent without a cluster that they allow.
/// Method: all sequences of four events happen to two clusters, from several beginnings. The test keeps its own record of
/// what the agent has seen, checks each step against that record, and lets a quiet minute follow each sequence.
/// </summary>
public sealed class ChoiceRulesTests
{
    private const int EventsMax = 4;

    private static readonly (string Name, Func<World, World> Apply)[] Events =
    [
        ("A stops", static it => it with { A = it.A with { Condition = ClusterCondition.Gone } }),
        ("A loses its quorum", static it => it with { A = it.A with { Condition = ClusterCondition.Alive } }),
        ("A starts", static it => it with { A = it.A with { Condition = ClusterCondition.HasLeader } }),
        ("A is wiped", static it => it with { A = it.A.Wipe() }),
        ("B stops", static it => it with { B = it.B with { Condition = ClusterCondition.Gone } }),
        ("B starts", static it => it with { B = it.B with { Condition = ClusterCondition.HasLeader } }),
        ("B is wiped", static it => it with { B = it.B.Wipe() }),
        ("B gets a snapshot of A", static it => it with { B = it.B with { Origin = it.A.Origin } }),
        ("the partition of the agent changes", static it => it with { IsCutOff = !it.IsCutOff }),
        ("the agent restarts", static it => it.Restart()),
        ("35 seconds pass", static it => it.Pass(rounds: 7, seconds: 5)),
        ("an hour passes", static it => it.Pass(rounds: 7, seconds: 5).Pass(rounds: 2, seconds: 1800)),
    ];

    [Theory]
    [InlineData(false, false, false)]
    [InlineData(false, true, false)]
    [InlineData(false, true, true)]
    [InlineData(true, false, true)]
    [InlineData(true, true, true)]
    public void Rules_hold_for_all_sequences_of_events(bool hasAclsA, bool hasAclsB, bool enforcesAcls)
    {
        var a = new Cluster(1, "a key", Voters: 3, hasAclsA, ClusterCondition.HasLeader);
        var b = new Cluster(2, "b key", Voters: 1, hasAclsB, ClusterCondition.Gone);
        var running = b with { Condition = ClusterCondition.HasLeader };
        World[] beginnings =
        [
            new World(a, b, enforcesAcls, "A is in use").Pass(rounds: 2, seconds: 600),
            new World(a, running, enforcesAcls, "A is in use beside B").Pass(rounds: 2, seconds: 600),
            new World(a with { Condition = ClusterCondition.Gone }, running, enforcesAcls, "a new agent meets B"),
        ];
        var reached = new HashSet<Type>();

        foreach (var beginning in beginnings)
        {
            Explore(beginning, EventsMax, reached);
        }

        Assert.Superset(new HashSet<Type> { typeof(New), typeof(Home), typeof(Leaderless), typeof(Away) }, reached);
    }

    private static void Explore(World world, int eventsLeft, HashSet<Type> reached)
    {
        reached.Add(world.State.GetType());
        world.Pass(rounds: 12, seconds: 5).CheckProgress();
        foreach (var (name, apply) in eventsLeft > 0 ? Events : [])
        {
            var next = apply(world with { Story = $"{world.Story}, {name}" });
            Explore(next.Pass(rounds: 1, seconds: 1), eventsLeft - 1, reached);
        }
    }

    private sealed record Cluster(int Number, string Origin, int Voters, bool HasAcls, ClusterCondition Condition)
    {
        private static readonly RaftClusterId?[] Ids =
        [
            .. "0123456789abcdef".Select(static it => RaftClusterId.Parse(new(it, RaftClusterId.Length))),
        ];

        public RaftClusterId? Id => Ids[Number];

        public bool HasLeader => Condition == ClusterCondition.HasLeader;

        /// <summary>One server bootstraps a new, empty cluster.</summary>
        public Cluster Wipe() =>
            new(Number + 2, $"empty-{Number + 2} key", Voters: 1, HasAcls, ClusterCondition.HasLeader);

        public SeenCluster Report() =>
            new(
                new(Id, ["1", .. Voters == 3 ? ["2", "3"] : Array.Empty<string>()])
                {
                    Origin = Origin,
                    HasAcls = HasAcls,
                },
                Condition
            );
    }

    private sealed record World(Cluster A, Cluster B, bool EnforcesAcls, string Story)
    {
        public bool IsCutOff { get; init; }

        public ChoiceState State { get; init; } = new New();

        private int Now { get; init; }

        // The test's own record. Each time is in seconds.
        private int OwnLeaderAt { get; init; }

        private int OwnAliveAt { get; init; }

        private int TrialEnd { get; init; }

        private int SecondsAway { get; init; }

        private RaftClusterId?[] Rivals { get; init; } = [];

        private UsedCluster? Own => (State as Settled)?.Own.Cluster;

        private IEnumerable<Cluster> Visible =>
            new[] { A, B }.Where(it => !IsCutOff && it.Condition != ClusterCondition.Gone);

        private Cluster? LiveOwn => Visible.FirstOrDefault(it => it.Id == Own?.Id);

        private bool NeedsAcls => Own?.HasAcls == true || (EnforcesAcls && State.Used?.HasAcls == true);

        private bool MayReturn => Own?.HasAcls == true || !NeedsAcls;

        public World Restart() =>
            State is Settled settled
                ? this with
                {
                    State = new Home(Assert.IsType<OwnCluster>(OwnCluster.Parse(settled.Own.Format(), false))),
                    TrialEnd = 0,
                }
                : this;

        public World Pass(int rounds, int seconds) =>
            rounds == 0 ? this : (this with { Now = Now + seconds }).Step(seconds).Pass(rounds - 1, seconds);

        /// <summary>After a quiet minute, the agent must use a cluster with a leader if the rules allow one.</summary>
        public void CheckProgress()
        {
            var allowed = Visible.Where(it => it.HasLeader && (it.HasAcls || !NeedsAcls)).ToList();
            if (LiveOwn is not null && MayReturn)
            {
                allowed.RemoveAll(it => it.Id != Own?.Id && it.Origin != Own?.Origin && it.Id != State.Used?.Id);
            }

            var mustChoose = allowed.Count == 1 || Own is null || allowed.Exists(it => it.Id == Own.Id);
            Check(allowed.Count == 0 || !mustChoose || allowed.Exists(it => it.Id == State.Used?.Id), "progress");
        }

        private World Step(int seconds)
        {
            var others = Visible.Where(it => it.Id != Own?.Id).Select(static it => it.Report()).ToList();
            var own = LiveOwn is { HasLeader: true } led ? led.Report() : null;
            own ??= Own is null ? null : new(Own, LiveOwn?.Condition ?? ClusterCondition.Gone);
            var seen = this with
            {
                OwnLeaderAt = own?.HasLeader == true ? Now : OwnLeaderAt,
                OwnAliveAt = LiveOwn is null ? OwnAliveAt : Now,
                SecondsAway = LiveOwn is null ? SecondsAway + (State is Away ? seconds : 0) : 0,
                Rivals =
                    own?.HasLeader == true
                        ? [.. Rivals.Union(others.Where(static it => it.HasLeader).Select(static it => it.Cluster.Id))]
                        : Rivals,
            };

            var next = seen with
            {
                State = new ChoiceRules(EnforcesAcls).Step(State, new(own, others), TimeSpan.FromSeconds(Now)),
            };
            seen.CheckStep(next, own);
            return next.Own?.Id == Own?.Id
                ? next
                : next with
                {
                    OwnLeaderAt = Now,
                    OwnAliveAt = Now,
                    SecondsAway = 0,
                    Rivals = [],
                    TrialEnd = Own is null ? Now + 600 : TrialEnd,
                };
        }

        private void CheckStep(World next, SeenCluster? own)
        {
            var used = next.State.Used;
            var target = Visible.FirstOrDefault(it => it.HasLeader && it.Id == used?.Id);
            if (own is null)
            {
                Check(
                    target?.Voters == Visible.Where(static it => it.HasLeader).Max(static it => (int?)it.Voters),
                    "rule 6"
                );
                return;
            }

            var isCopy = used?.Origin == own.Cluster.Origin;
            var isHome = used?.Id == own.Cluster.Id;
            var hasMoved = used?.Id != State.Used?.Id;
            var isAdopted = next.Own?.Id != own.Cluster.Id;
            Check(used?.HasAcls == true || !NeedsAcls, "rule 4");

            var mayCorrect = Visible.Any(it =>
                Now < TrialEnd
                && it.HasLeader
                && it.Voters > own.Voters
                && it.Origin != own.Cluster.Origin
                && (it.HasAcls || !NeedsAcls)
            );
            if (mayCorrect)
            {
                Check(isAdopted && target?.Voters > own.Voters, "the correction of rule 6");
                return;
            }

            Check(isHome || !own.HasLeader || !MayReturn, "rule 1");
            Check(isHome || !hasMoved || (target is not null && (Now - OwnLeaderAt >= 30 || !MayReturn)), "rule 2");
            Check(isHome || !hasMoved || isCopy || LiveOwn is null || !MayReturn, "rule 3");
            var replaces =
                !isHome && target is not null && ((isCopy && !Rivals.Contains(used?.Id)) || SecondsAway >= 3600);
            Check(isAdopted == replaces && (!isAdopted || isCopy || Now - OwnAliveAt >= 3600), "rule 5");
        }

        private void Check(bool holds, string rule)
        {
            if (!holds)
            {
                Assert.Fail($"The agent violates {rule} at {Now} s in the state {State}: {Story}.");
            }
        }
    }
}
