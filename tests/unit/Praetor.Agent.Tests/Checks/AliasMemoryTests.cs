using Praetor.Agent.Checks;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Agent.Tests.Checks;

/// <summary>Bug: each of many small alias checks made the agent hold a copy of something large.</summary>
public sealed class AliasMemoryTests
{
    [Fact]
    public void A_long_name_of_a_check_is_not_repeated()
    {
        var check = new HealthCheck
        {
            Name = new string('x', 2000),
            Status = HealthStatus.Critical,
            Output = "down",
        };

        Assert.Equal(
            "down",
            AliasHealth.ResultOf(new NodeHealth([check], new SortedSet<string>(StringComparer.Ordinal)), new()).Output
        );
    }

    [Fact]
    public void The_spellings_of_a_node_share_a_query_for_each_token() =>
        Assert.Equal(2, new HashSet<RemoteNode> { new("db", "t"), new("DB", "t"), new("db", "T") }.Count);
}
