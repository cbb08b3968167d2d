using Praetor.Consensus.Log;
using Praetor.Foundation.Ids;
using Praetor.Foundation.Wire;
using Xunit;

namespace Praetor.Consensus.Tests.Identity;

public sealed class RaftIdentityTests
{
    /// <summary>Bug: an old cluster that was upgraded after a snapshot looked newer than the recovered cluster.</summary>
    [Theory]
    [InlineData(2UL, false)]
    [InlineData(900UL, true)]
    public void Cluster_counts_as_old_unless_the_start_of_its_log_shows_its_age(ulong firstApplied, bool isOlder)
    {
        var recoveredAt = DateTimeOffset.UnixEpoch.AddYears(50);
        var identity = new CheckedServer("a", "a:8300").Identity;

        identity.Observe(
            new LogEntry
            {
                Index = new(firstApplied),
                Term = new(2),
                Type = LogEntryType.Noop,
                AppendedAt = GoTime.From(recoveredAt.AddHours(1)),
            }
        );

        var recovered = RaftClusterId.Create(recoveredAt, new Random(1));
        Assert.Equal(isOlder, RaftClusterId.Create(identity.Began, new Random(2)).IsOlderThan(recovered));
    }
}
