using Praetor.Machines;
using Praetor.Model.Diagnosis;
using Praetor.Model.Rotation;
using Praetor.RestClient.Agents;
using Xunit;

namespace Praetor.Tests.Machines;

public sealed class CARotationRulesTests
{
    [Fact]
    public void Alive_members_without_the_same_two_CAs_are_named()
    {
        AgentMember[] members =
        [
            Member("ready", 1, "a,b"),
            Member("failed", 4, null),
            Member("late", 1, null),
            Member("other", 1, "a,c"),
        ];

        Assert.Matches("yet: late, other\\.", CARotationRules.ValidateTrust(members, "a,b"));
        Assert.Null(CARotationRules.ValidateTrust(members[..2], "a,b"));

        static AgentMember Member(string name, int status, string? tag) =>
            new()
            {
                Name = name,
                Status = status,
                Tags = tag is null ? null : new Dictionary<string, string> { [TrustedCAsTag.Name] = tag },
            };
    }

    [Fact]
    public void Finish_needs_a_server_with_the_new_CA_and_none_with_the_old_CA()
    {
        ProbedServer[] servers =
        [
            new("down", ServerCA.Unknown),
            new("new", ServerCA.Wanted),
            new("old", ServerCA.Other),
        ];

        Assert.Matches("other CA: old\\.", CARotationRules.ValidateServers(servers, abandons: false));
        Assert.Matches("cannot be abandoned", CARotationRules.ValidateServers(servers, abandons: true));
        Assert.Null(CARotationRules.ValidateServers(servers[..2], abandons: false));
        Assert.Matches("No server responds", CARotationRules.ValidateServers(servers[..1], abandons: false));
    }

    [Theory]
    [InlineData(1, 0, true)]
    [InlineData(2, 0, true)]
    [InlineData(3, 0, true)]
    [InlineData(3, 1, false)]
    [InlineData(3, 2, true)] // The server is cut off already.
    [InlineData(4, 1, false)]
    [InlineData(5, 1, true)]
    [InlineData(5, 2, false)]
    public void Restart_must_not_cost_the_quorum(int voters, int failed, bool isAllowed)
    {
        var status = new ClusterStatus
        {
            Agents =
            [
                .. Enumerable
                    .Range(0, voters)
                    .Select(it => new AgentStatus
                    {
                        Node = $"s{it}",
                        Server = true,
                        Voter = true,
                        Failure = it >= voters - failed ? "down" : "",
                    }),
            ],
        };

        Assert.Equal(isAllowed, CARotationRules.ValidateRestart(status, "s0") is null);
    }
}
