using Praetor.Agent.Diagnosis;
using Praetor.Model.Diagnosis;
using Praetor.Model.Operations;
using Xunit;

namespace Praetor.Agent.Tests.Diagnosis;

public sealed class ProbeFindingsTests
{
    private static readonly AgentStatus Leader = new()
    {
        Node = "s1",
        Voter = true,
        Leader = true,
    };
    private static readonly AgentStatus Second = new() { Node = "s2", Voter = true };
    private static readonly AgentStatus Third = new() { Node = "s3", Voter = true };

    [Theory]
    [InlineData(
        ServerFault.NoResponse,
        "The server s2 responds to small requests, but not to large ones, or not on new connections"
    )]
    [InlineData(ServerFault.NoLeader, "The server s2 has no contact with the leader s1")]
    [InlineData(ServerFault.LeaderUnreachable, "The server s2 cannot call the leader s1")]
    [InlineData(ServerFault.Behind, "The server s2 does not keep up with the leader's log")]
    public void Finding_names_the_server_and_what_fails(ServerFault fault, string problem)
    {
        var finding = Assert.Single(
            ProbeFindings.List([(Leader, ServerFault.None), (Second, fault), (Third, ServerFault.None)])
        );

        Assert.Equal(
            ("warning", "s2", problem, fault.Format()),
            (finding.Severity, finding.Node, finding.Problem, finding.Detail)
        );
    }

    [Fact]
    public void Leader_is_blamed_if_most_voters_cannot_call_it()
    {
        const ServerFault Fault = ServerFault.LeaderUnreachable;

        var finding = Assert.Single(ProbeFindings.List([(Leader, ServerFault.None), (Second, Fault), (Third, Fault)]));

        Assert.Equal(("critical", "s1"), (finding.Severity, finding.Node));
    }

    [Fact]
    public void No_server_is_blamed_without_a_leader() =>
        Assert.Empty(ProbeFindings.List([(Second, ServerFault.NoLeader), (Third, ServerFault.NoLeader)]));
}
