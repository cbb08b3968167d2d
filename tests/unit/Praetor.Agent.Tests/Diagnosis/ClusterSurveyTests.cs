using System.Net;
using Praetor.Agent.Diagnosis;
using Praetor.Model.Membership;
using Praetor.Model.Operations;
using Xunit;

namespace Praetor.Agent.Tests.Diagnosis;

public sealed class ClusterSurveyTests
{
    /// <summary>Bug: a dead voter and the new server at its address both counted as voters, and later neither did.</summary>
    [Theory]
    [InlineData("dead", false)]
    [InlineData("new", true)]
    [InlineData("", true)]
    public void Server_is_a_voter_unless_the_voter_at_its_address_has_another_ID(string voterId, bool expected)
    {
        var tags = new SortedList<string, string>
        {
            ["role"] = "consul",
            ["dc"] = "dc1",
            ["id"] = "new",
            ["port"] = "8300",
        };
        var server = Assert.IsType<ServerMember>(ServerMember.From("s3", IPAddress.Parse("10.0.0.3"), tags));
        var voter = new RaftServerEntry { ID = voterId, Address = "10.0.0.3:8300" };

        Assert.Equal(expected, ClusterSurvey.IsVoter(server, [voter]));
        Assert.Equal(expected ? [] : [voter.Address], ClusterSurvey.ListUnknownVoters([server], [voter]));
    }
}
