using Praetor.Agent.Diagnosis;
using Praetor.Agent.Tests.Membership;
using Praetor.Gossip.Serf;
using Praetor.Model;
using Xunit;

namespace Praetor.Agent.Tests.Diagnosis;

public sealed class ClusterVersionFindingsTests
{
    private static readonly SerfMember[] Clients =
    [
        Members.Create("new", Members.Agent("1", build: Release.BuildTag)),
        Members.Create("old", Members.Agent("2")),
        Members.Create("gone", Members.Agent("3"), MemberStatus.Left),
    ];

    [Fact]
    public void Running_agents_below_the_cluster_version_are_named() =>
        Assert.EndsWith(
            ": old",
            Assert.Single(ClusterVersionFindings.Examine(new() { Version = 1 }, Clients)).Problem,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("1.21.5:", 1)]
    [InlineData("1.22.0:", 0)]
    public void Consul_client_agent_is_named_only_if_its_release_lacks_the_features(string build, int findings) =>
        Assert.Equal(
            findings,
            ClusterVersionFindings
                .Examine(new() { ConsulRelease = "1.22" }, [Members.Create("c", Members.Agent("1", build: build))])
                .Count()
        );

    [Fact]
    public void Client_agent_is_not_named_if_the_higher_version_changes_only_the_servers() =>
        Assert.Empty(
            ClusterVersionFindings.Examine(
                new() { Version = 2 },
                [Members.Create("c", Members.Agent("1", build: "1.20.0:cv1:praetor-1.0.0"))]
            )
        );

    [Fact]
    public void Outdated_server_and_version_hold_are_reported() =>
        Assert.Equal(
            ["server-too-old", "version-held"],
            ClusterVersionFindings
                .Examine(new() { Held = true, Conflicts = ["s1"] }, Clients)
                .Select(static it => it.Kind)
        );
}
