namespace Praetor.EndToEnd.Gossip;

/// <summary>One of ours and one of serf's: how either is gone, the other sees, and that it is back.</summary>
public sealed class DepartureTests
{
    [Theory]
    [InlineData(Kind.Own)]
    [InlineData(Kind.Serf)]
    public async Task Member_that_leaves_is_seen_as_left_and_one_that_is_killed_as_failed(Kind kind)
    {
        await using var pool = new MixedPool();
        var (one, other) = await pool.StartPairAsync(kind);
        await one.LeaveAsync();
        await pool.AgreeAsync([("one", "left"), ("other", "alive")], [other]);

        await one.StartAsync();
        await one.JoinAsync(other.Address);
        await pool.AgreeAsync();
        await one.KillAsync();
        await pool.AgreeAsync([("one", "failed"), ("other", "alive")], [other]);
    }

    [Theory]
    [InlineData(Kind.Own)]
    [InlineData(Kind.Serf)]
    public async Task Restarted_member_is_reconnected_by_the_member_that_saw_it_fail(Kind kind)
    {
        await using var pool = new MixedPool();
        var (one, other) = await pool.StartPairAsync(kind);
        await one.KillAsync();
        await pool.AgreeAsync([("one", "failed"), ("other", "alive")], [other]);
        await one.StartAsync();
        await pool.AgreeAsync();
    }
}
