using Praetor.Consensus;
using Praetor.Model.Operations;
using Praetor.Server.Probing;
using Xunit;

namespace Praetor.Server.Tests.Probing;

/// <summary>What one of three servers does about its own fault.</summary>
public sealed class SelfProbeCoreTests
{
    private const ServerFault None = ServerFault.None;
    private const ServerFault Silent = ServerFault.NoResponse;
    private const ServerFault Unreachable = ServerFault.LeaderUnreachable;

    private static readonly OtherVoters Healthy = new([None, None], Quorum: 2, HasConsulVoter: false);
    private static readonly OtherVoters Agreeing = Healthy with { Faults = [Silent, Unreachable] };

    private readonly SelfProbeCore _core = new();
    private TimeSpan _now;

    [Theory]
    [InlineData(true, None, None)]
    // This server is cut off, and gossip says that the others are alive.
    [InlineData(true, Silent, Silent)]
    // The datacenter has no leader.
    [InlineData(false, ServerFault.NoLeader, Silent)]
    // Gossip reports the third server as failed.
    [InlineData(false, Silent)]
    public void Server_is_useless_only_if_a_quorum_may_work_without_it(bool isUseless, params ServerFault[] others)
    {
        Pass(seconds: 14, ServerFault.NoLeader, Healthy with { Faults = others });
        Assert.False(_core.IsUseless);

        Pass(seconds: 4, ServerFault.NoLeader, Healthy with { Faults = others });
        Assert.Equal(isUseless, _core.IsUseless);
    }

    [Fact]
    public void Short_recovery_belongs_to_the_same_fault()
    {
        Pass(seconds: 20, ServerFault.Behind, Healthy);
        Pass(seconds: 50, None, Healthy);
        Assert.True(_core.IsUseless);

        Pass(seconds: 20, None, Healthy);
        Assert.False(_core.IsUseless);
    }

    [Fact]
    public void Server_objects_only_together_with_a_majority_of_Praetor_voters()
    {
        Pass(seconds: 20, Unreachable, Healthy with { Faults = [Silent, None] });
        Assert.Null(_core.Objection);
        Pass(seconds: 20, Unreachable, Healthy with { Faults = [Silent, Silent] });
        Assert.Null(_core.Objection);
        Pass(seconds: 20, Unreachable, Agreeing with { HasConsulVoter = true });
        Assert.Null(_core.Objection);

        Pass(seconds: 2, Unreachable, Agreeing);
        Assert.Equal(new Term(1), _core.Objection);
        Pass(seconds: 2, None, Agreeing);
        Assert.Null(_core.Objection);
    }

    [Fact]
    public void Failures_under_an_earlier_leader_do_not_count()
    {
        Pass(seconds: 6, Unreachable, Agreeing);
        Pass(seconds: 6, Unreachable, Agreeing, term: 2);

        Assert.Null(_core.Objection);
    }

    [Fact]
    public void Server_objects_to_another_leader_only_after_five_minutes()
    {
        Pass(seconds: 10, Unreachable, Agreeing);
        Pass(seconds: 298, Unreachable, Agreeing, term: 2);
        Assert.Null(_core.Objection);

        Pass(seconds: 2, Unreachable, Agreeing, term: 2);
        Assert.Equal(new Term(2), _core.Objection);
    }

    private void Pass(int seconds, ServerFault fault, OtherVoters others, ulong term = 1)
    {
        for (var passed = 0; passed < seconds; passed += 2)
        {
            _now += TimeSpan.FromSeconds(2);
            _core.Step(fault, new Term(term), others, _now);
        }
    }
}
