using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;
using Praetor.TestKit.Consensus;

namespace Praetor.TestKit.Gossip;

/// <summary>
/// A LAN pool by seed. Members stall, crash and restart; copies of them, with their name, their ID or both, join at
/// other addresses, and leave or crash. Even seeds also have loss and partitions. <see cref="MemberChecker"/> says what
/// holds always. Once the faults stop, all members agree.
/// </summary>
public sealed class MemberScenario
{
    private const int Faults = 40;
    private const int CopiesMax = 2;

    /// <summary>
    /// So many members are never stalled or restarted. All others retry to join the first one, as with retry_join.
    /// </summary>
    private const int SteadyCount = 2;

    private static readonly TimeSpan AgreesWithin = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan JoinInterval = TimeSpan.FromSeconds(15);

    private readonly GossipNetwork _network;
    private readonly Random _random;
    private readonly bool _hasNetworkFaults;
    private readonly MemberChecker _checker;
    private readonly List<string> _trace = [];

    // The last start of each member, by its number.
    private readonly List<GossipMember> _members = [];
    private readonly List<GossipMember> _copies = [];

    private MemberScenario(int seed)
    {
        _network = new GossipNetwork(seed);
        (_random, _hasNetworkFaults) = (_network.Random, seed % 2 == 0);
        _network.Delay = TimeSpan.FromMilliseconds(_random.Next(1, 100));
        _checker = new MemberChecker(_network);
    }

    /// <exception cref="SimulationException">A property does not hold; names seed, time and faults.</exception>
    public static SimulationReport Run(int seed)
    {
        var scenario = new MemberScenario(seed);
        try
        {
            scenario.Run();
        }
        catch (Exception failure)
        {
            // Whatever it is, it is what the run has found.
            throw new SimulationException(
                $"seed {seed}, {scenario._network.Now}: {failure.Message}\n{string.Join('\n', scenario._trace)}",
                failure
            );
        }

        return new SimulationReport((int)scenario._network.Steps, Acknowledged: 0, Elections: 0, Reads: 0);
    }

    private void Run()
    {
        for (var (number, size) = (0, _random.Next(4, 12)); number < size; number++)
        {
            _members.Add(Start(number, GossipMember.FormatName(number), $"id-{number}"));
            RetryJoin(_members[number]);
        }

        AwaitAgreement();
        _checker.Begin(_members, steady: _hasNetworkFaults ? [] : _members[..SteadyCount]);
        for (var fault = 0; fault < Faults; fault++)
        {
            Fault();
            Pass(TimeSpan.FromSeconds(6 * _random.NextDouble()));
        }

        Trace("the faults stop");
        (_network.Loss, _network.GetSide) = (0, static _ => 0);
        _copies.ForEach(static copy => copy.IsDown = true);
        _members.FindAll(static member => member.IsDown).ForEach(Restart);
        AwaitAgreement();
    }

    private void Fault()
    {
        var member = _members[_random.Next(SteadyCount, _members.Count)];
        switch (_random.Next(_hasNetworkFaults ? 11 : 8))
        {
            case 0 or 1 or 2 when member.IsDown:
                Restart(member);
                break;
            case 0 or 1 or 2:
                Stall(member);
                break;
            case 3:
                Trace($"{member.Name} crashes");
                member.IsDown = true;
                break;
            case >= 4 and <= 7 when _random.Next(CopiesMax) >= _copies.Count:
                StartCopy(Any(_members));
                break;
            case >= 4 and <= 7:
                StopCopy(Any(_copies));
                break;
            case 8:
                var sides = _random.Next();
                Trace($"partition by the bits {sides:b}");
                _network.GetSide = it => (sides >> (it.Number % 31)) & 1;
                break;
            case 9:
                _network.Loss = 0.3 * _random.NextDouble();
                Trace($"loss of {_network.Loss:P0}");
                break;
            default:
                Trace("the network heals");
                (_network.Loss, _network.GetSide) = (0, static _ => 0);
                break;
        }
    }

    /// <summary>
    /// Half of the stalls are shorter than a suspicion; the longest outlast the time after which a name may be taken
    /// over.
    /// </summary>
    private void Stall(GossipMember member)
    {
        if (member.PausedUntil < _network.Now)
        {
            var time = TimeSpan.FromSeconds((_random.Next(2) == 0 ? 4 : 45) * _random.NextDouble());
            Trace($"{member.Name} stalls for {time}");
            _checker.WatchStall(member, time);
            member.Stall(time);
        }
    }

    private void Restart(GossipMember crashed)
    {
        Trace($"{crashed.Name} restarts");
        var member = Start(crashed.Number, crashed.Name, MemberChecker.GetId(crashed), crashed.Snapshot);
        _members[crashed.Number] = member;
        JoinAny(member);
        RetryJoin(member);
    }

    private void StartCopy(GossipMember original)
    {
        var number = _network.Members.Count;
        var (name, id) = _random.Next(3) switch
        {
            0 => (original.Name, MemberChecker.GetId(original)),
            1 => (original.Name, $"id-{number}"),
            _ => (GossipMember.FormatName(number), MemberChecker.GetId(original)),
        };
        var copy = Start(number, name, id);
        Trace($"{copy.Address} starts as {name} with {id}");
        _checker.WatchCopy(copy, original, through: JoinAny(copy));
        _copies.Add(copy);
    }

    private void StopCopy(GossipMember copy)
    {
        _copies.Remove(copy);
        var leaves = _random.Next(3) > 0;
        Trace($"{copy.Address} {(leaves ? "leaves" : "crashes")}");
        if (leaves)
        {
            copy.Step(new SerfInput.Leave());
        }

        StopWhenDone();

        void StopWhenDone()
        {
            copy.IsDown = !leaves || copy.Core.HasLeft;
            if (!copy.IsDown)
            {
                copy.At(_network.Now + CheckInterval, StopWhenDone);
            }
        }
    }

    /// <summary>Starts a host with the options of an agent's LAN pool.</summary>
    private GossipMember Start(int number, string name, string id, SnapshotState? remembered = null) =>
        new(
            _network,
            number,
            SwimProfile.Lan,
            options =>
                options with
                {
                    Name = name,
                    Tags = new Dictionary<string, string> { [MemberChecker.IdTag] = id },
                    FindId = static member => member.Tags.GetValueOrDefault(MemberChecker.IdTag),
                    HasCoordinates = false,
                },
            remembered
        );

    private GossipMember JoinAny(GossipMember member)
    {
        var through = Any([.. _members.Concat(_copies).Where(it => it != member && !it.IsDown)]);
        Trace($"{member.Address} joins {through.Address}");
        member.Join(through);
        return through;
    }

    private void RetryJoin(GossipMember member)
    {
        const long Request = 1000;
        if (member != _members[0] && !member.IsDown && !member.Joins.Contains(new JoinEnd(Request, Error: null)))
        {
            member.Step(new SerfInput.Join(Request, _members[0].Address, IgnoresOldEvents: true));
            member.At(_network.Now + JoinInterval, () => RetryJoin(member));
        }
    }

    private void AwaitAgreement()
    {
        var until = _network.Now + AgreesWithin;
        while (MemberChecker.Disagreement(_members) is { } disagreement)
        {
            if (_network.Now > until)
            {
                throw new NoProgressException($"there are no faults, and {disagreement}");
            }

            Pass(CheckInterval);
        }
    }

    private void Pass(TimeSpan time)
    {
        for (; time > TimeSpan.Zero; time -= CheckInterval)
        {
            _network.Run(time < CheckInterval ? time : CheckInterval);
            _checker.Check();
        }
    }

    private GossipMember Any(List<GossipMember> members) => members[_random.Next(members.Count)];

    private void Trace(string what) => _trace.Add($"  {_network.Now} {what}");
}
