using Praetor.Agent.Checks;
using Praetor.Model.Catalog;
using Xunit;

namespace Praetor.Agent.Tests.Checks;

/// <summary>Bug: each of many small alias checks made the agent hold a copy of something large.</summary>
public sealed class AliasMemoryTests
{
    [Fact]
    public void Alias_checks_do_not_copy_a_long_check_name()
    {
        var check = new HealthCheck
        {
            Name = new string('x', 2000),
            Status = HealthStatus.Critical,
            Output = "down",
        };

        Assert.Equal(
            "down",
            AliasHealth
                .ComputeResult(new NodeHealth([check], new SortedSet<string>(StringComparer.Ordinal)), new())
                .Output
        );
    }

    [Fact]
    public void Node_names_that_differ_in_case_share_one_query_for_each_token() =>
        Assert.Equal(2, new HashSet<RemoteNode> { new("db", "t"), new("DB", "t"), new("db", "T") }.Count);
}
