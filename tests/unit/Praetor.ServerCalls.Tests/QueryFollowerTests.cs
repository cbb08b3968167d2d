using Praetor.Foundation.Loops;
using Praetor.Model.Rpc;
using Praetor.TestKit.Simulation;
using Xunit;

namespace Praetor.ServerCalls.Tests;

/// <summary>
/// Goal: each query has the right index and time. Method: a script of responses in simulated time; null is an error.
/// </summary>
public sealed class QueryFollowerTests
{
    private static readonly Backoff Retries = new(TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(60));

    private readonly SimWorld _world = new(seed: 1);
    private readonly Jitter _jitter = new(new Random(1));

    [Fact]
    public void New_response_is_followed_at_once_by_a_query_for_its_index() =>
        Assert.Equal([(0UL, 0.0), (5, 0), (7, 0)], Follow(new(Retries, _jitter, _world), [5, 7]));

    [Fact]
    public void Index_that_went_back_is_followed_by_a_query_that_does_not_wait() =>
        Assert.Equal([(0UL, 0.0), (9, 0), (0, 0), (4, 0)], Follow(new(Retries, _jitter, _world), [9, 4, 4]));

    [Theory]
    [InlineData(0, 1)]
    [InlineData(60, 120)]
    public void Unchanged_response_delays_the_next_query_unless_the_query_has_blocked(int secondsEach, double third) =>
        Assert.Equal(third, Follow(new(Retries, _jitter, _world), [5, 5], secondsEach)[2].At);

    [Fact]
    public void Pause_grows_with_each_error_and_begins_again_after_a_response()
    {
        var requested = Follow(new(Retries, _jitter, _world), [null, null, 5, null]);

        Assert.InRange(requested[1].At - requested[0].At, 1.99, 3);
        Assert.InRange(requested[2].At - requested[1].At, 3.99, 6);
        Assert.InRange(requested[4].At - requested[3].At, 1.99, 3);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(2, 2)]
    [InlineData(9, 3)]
    public void Pause_ends_when_a_retry_is_due_but_not_in_its_first_second(int dueAt, double retriedAt)
    {
        var follower = new QueryFollower(Retries, jitter: null, _world)
        {
            Rate = static () => new(PerSecond: 50, BurstMax: 4),
            RetryDue = () => Task.Delay(TimeSpan.FromSeconds(dueAt), _world),
        };

        Assert.Equal([0, retriedAt, retriedAt], Follow(follower, [null, 5]).Select(static it => it.At));
    }

    [Fact]
    public void Followers_that_fail_together_ask_again_at_different_times()
    {
        var first = Follow(new(Retries, _jitter, _world), [null]);
        var second = Follow(new(Retries, _jitter, _world), [null]);

        Assert.NotEqual(first[1].At - first[0].At, second[1].At - second[0].At, tolerance: 0.01);
    }

    /// <summary>
    /// Bug: after the servers were rebuilt with lower indexes, the agent's cache waited for the old index until its
    /// query timed out.
    /// </summary>
    [Fact]
    public void Error_is_followed_by_a_query_that_does_not_wait() =>
        Assert.Equal(0UL, Follow(new(Retries, _jitter, _world), [5, null])[2].Index);

    [Fact]
    public void Constantly_changing_result_is_queried_at_the_rate_limit()
    {
        var follower = new QueryFollower(Retries, _jitter, _world)
        {
            Rate = static () => new(PerSecond: 0.5, BurstMax: 2),
        };

        Assert.Equal([0, 0, 2, 4], Follow(follower, [1, 2, 3]).Select(static it => it.At));
    }

    /// <summary>The queries that were sent, with their times in seconds: one more than there are responses.</summary>
    private List<(ulong Index, double At)> Follow(QueryFollower follower, ulong?[] responses, int secondsEach = 0)
    {
        var requested = new List<(ulong Index, double At)>();
        using var ended = new CancellationTokenSource();
        var token = ended.Token;
        Assert.ThrowsAny<OperationCanceledException>(() =>
            _world.Run(() => follower.RunAsync(RequestAsync, token), TimeSpan.FromHours(1))
        );
        return requested;

        async ValueTask<RpcResult<ulong>> RequestAsync(ulong index, CancellationToken cancellationToken)
        {
            requested.Add((index, _world.Now.TotalSeconds));
            if (requested.Count > responses.Length)
            {
                ended.Cancel();
                return index + 1;
            }

            await Task.Delay(TimeSpan.FromSeconds(secondsEach), _world, cancellationToken);
            return responses[requested.Count - 1] is { } responded ? RpcResult.Success(responded) : RpcError.NoLeader;
        }
    }
}
