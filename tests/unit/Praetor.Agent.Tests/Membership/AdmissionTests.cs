using Praetor.Agent.Membership;
using Praetor.Gossip.Serf;
using Xunit;

namespace Praetor.Agent.Tests.Membership;

/// <summary>Who may be in which pool, in Consul's words.</summary>
public sealed class AdmissionTests
{
    private static readonly LanAdmission Lan = new("dc1", "self", "id-self");

    [Fact]
    public void Agents_of_another_datacenter_are_not_joined()
    {
        Assert.Null(Lan.Validate([Members.Create("a", Members.Agent("id-a"))]));
        Assert.Equal(
            "Member 'b' part of wrong datacenter 'dc2'",
            Lan.Validate([
                Members.Create("a", Members.Agent("id-a")),
                Members.Create("b", Members.Agent("id-b", "dc2")),
            ])
        );
        Assert.False(Lan.Admits(Members.Create("b", Members.Agent("id-b", ""))));
    }

    [Fact]
    public void Member_that_is_not_an_agent_of_Consul_is_admitted() =>
        Assert.True(Lan.Admits(Members.Create("serf", new SortedList<string, string> { ["dc"] = "dc2" })));

    [Fact]
    public void Other_member_with_the_ID_of_this_agent_is_rejected()
    {
        Assert.Equal(
            "Member 'a' has conflicting node ID 'ID-SELF' with this agent's ID",
            Lan.Validate([Members.Create("a", Members.Agent("ID-SELF"))])
        );
        Assert.Null(Lan.Validate([Members.Create("self", Members.Agent("id-self"))]));
    }

    [Fact]
    public void Two_members_with_the_same_ID_are_rejected() =>
        Assert.Equal(
            "Member 'b' has conflicting node ID 'id' with member 'a'",
            Lan.Validate([Members.Create("a", Members.Agent("id")), Members.Create("b", Members.Agent("id"))])
        );

    [Theory]
    [InlineData("1.16.4:", MemberStatus.Left)] // may come back under another name
    [InlineData("0.8.4:abc", MemberStatus.Alive)] // made an ID up each time it started
    [InlineData("", MemberStatus.Alive)]
    [InlineData("dev", MemberStatus.Alive)]
    public void ID_of_a_member_that_left_or_of_a_very_old_Consul_causes_no_conflict(
        string build,
        MemberStatus status
    ) =>
        Assert.Null(
            Lan.Validate([
                Members.Create("a", Members.Agent("id", build: build), status),
                Members.Create("b", Members.Agent("id", build: build), status),
                Members.Create("c", Members.Agent("id-self", build: build), status),
            ])
        );

    [Theory]
    [InlineData("consul", "8300", "2", "1.16.4:", true)]
    [InlineData("node", "8300", "2", "1.16.4:", false)]
    [InlineData("consul", "none", "2", "1.16.4:", false)]
    [InlineData("consul", "8300", "", "1.16.4:", false)]
    [InlineData("consul", "8300", "2", null, false)]
    public void WAN_pool_admits_only_servers(string role, string port, string version, string? build, bool isOne)
    {
        var tags = new SortedList<string, string>
        {
            ["role"] = role,
            ["port"] = port,
            ["vsn"] = version,
        };
        if (build is not null)
        {
            tags["build"] = build;
        }

        var member = Members.Create("m.dc2", tags);
        Assert.Equal(isOne, WanAdmission.Admits(member));
        Assert.Equal(isOne ? null : "Member 'm.dc2' is not a server", WanAdmission.Validate([member]));
    }
}
