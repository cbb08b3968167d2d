using System.Collections.Concurrent;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Rules;
using Praetor.Acl.Tokens;
using Praetor.Model.Rpc;
using Praetor.Server.Requests;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Requests;

/// <summary>Bug: 3,000 waiting queries without a token took nine seconds after each write, and the cluster lost its leader.</summary>
public sealed class CallTurnsTests
{
    private static readonly Caller Stranger = new("Internal.NodeDump", "", Authorizer.DenyAll, IsStateConfirmed: false);

    private readonly TimerClock _clock = new();
    private readonly CallTurns _turns;

    public CallTurnsTests() =>
        _turns = new CallTurns(
            processors: 2,
            _clock,
            static (secret, _, _) => ValueTask.FromResult(secret != "deleted")
        );

    [Fact]
    public async Task Reads_that_have_used_their_share_run_one_at_a_time_and_others_do_not_wait()
    {
        await ReadAsync(Stranger, () => _clock.Advance(TimeSpan.FromSeconds(1)));
        using var mayEnd = new ManualResetEventSlim();
        var slow = ReadAsync(Stranger, () => mayEnd.Wait(TimeSpan.FromMinutes(1)));

        var queued = ReadAsync(Stranger, () => Assert.True(mayEnd.IsSet));

        // Two methods may share an account, but not so many.
        Assert.Contains("abcd", it => ReadAsync(Stranger with { Method = $"{it}" }, static () => { }).IsCompleted);
        Assert.True(ReadAsync(Stranger with { Rights = Authorizer.ManageAll }, static () => { }).IsCompleted);
        Assert.False(queued.IsCompleted);

        mayEnd.Set();
        await Task.WhenAll(slow, queued);
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.True(ReadAsync(Stranger, static () => { }).IsCompleted);
    }

    /// <summary>Bug: four searches that began together took all threads, and the cluster lost its leader.</summary>
    [Fact]
    public async Task Call_that_is_still_running_makes_the_next_take_a_turn()
    {
        var (thread, isCalling, ranAtOnce) = (Environment.CurrentManagedThreadId, true, false);
        var next = Task.CompletedTask;
        await ReadAsync(
            Stranger,
            () =>
            {
                _clock.Advance(TimeSpan.FromSeconds(1));
                next = ReadAsync(Stranger, () => ranAtOnce = isCalling && Environment.CurrentManagedThreadId == thread);
                isCalling = false;
            }
        );
        await next;

        Assert.False(ranAtOnce);
    }

    /// <summary>Bug: each of 3,000 tokens from logins stayed within its own share.</summary>
    [Fact]
    public async Task Busy_method_makes_a_new_token_take_turns_but_not_behind_a_busy_token()
    {
        await ReadAsync(Stranger, () => _clock.Advance(TimeSpan.FromSeconds(1)));
        using var mayEnd = new ManualResetEventSlim();
        var slow = ReadAsync(Stranger, () => mayEnd.Wait(TimeSpan.FromMinutes(1)));

        // Two tokens may share an account, but not so many.
        var others = "abcd".Select(id =>
            Stranger with
            {
                Rights = new(new RuleSet([], allowsByDefault: false), $"{id}"),
            }
        );
        var thread = Environment.CurrentManagedThreadId;
        var (isCalling, ranAtOnce) = (true, false);
        var reads = others
            .Select(it => ReadAsync(it, () => ranAtOnce |= isCalling && Environment.CurrentManagedThreadId == thread))
            .ToList();
        isCalling = false;
        await Task.WhenAny(reads);

        Assert.False(ranAtOnce);
        Assert.False(slow.IsCompleted);
        mayEnd.Set();
        await Task.WhenAll([slow, .. reads]);
    }

    /// <summary>Bug: a proxy waited for the renderings of thirty large proxies of one other token.</summary>
    [Fact]
    public async Task Call_does_not_wait_for_all_queued_calls_of_another_token()
    {
        // All four become busy in the same second.
        await BusyAsync("abcd");
        using var mayEnd = new ManualResetEventSlim();
        var slow = ReadAsync(CallerOf('a'), () => mayEnd.Wait(TimeSpan.FromMinutes(1)));
        var order = new ConcurrentQueue<char>();

        // Two tokens may share an account, but not so many.
        var reads = "aaabcd".Select(id => ReadAsync(CallerOf(id), () => order.Enqueue(id))).ToList();
        mayEnd.Set();
        await Task.WhenAll([slow, .. reads]);

        Assert.NotEqual("aaa", string.Concat(order.Take(3)));

        Task BusyAsync(string ids) =>
            ReadAsync(
                CallerOf(ids[0]),
                ids.Length > 1
                    ? () => Assert.True(BusyAsync(ids[1..]).IsCompleted)
                    : () => _clock.Advance(TimeSpan.FromSeconds(1))
            );

        static Caller CallerOf(char id) =>
            Stranger with
            {
                Rights = new(new RuleSet([], allowsByDefault: false), $"{id}"),
            };
    }

    /// <summary>Bug: a deleted token read, 18 s later, what was written after its deletion.</summary>
    [Fact]
    public async Task Call_whose_token_has_changed_in_the_queue_does_not_run()
    {
        var caller = Stranger with { Token = "deleted", Rights = new(new RuleSet([], allowsByDefault: false), "a") };
        await ReadAsync(caller, () => _clock.Advance(TimeSpan.FromSeconds(1)));

        var result = await ReadAsync(caller, static () => Assert.Fail("It has run."));

        Assert.Equal(RpcErrorKind.RateLimited, result.Error?.Kind);
    }

    [Fact]
    public void Reads_within_their_share_never_wait()
    {
        for (var read = 0; read < 1000; read++)
        {
            Assert.True(ReadAsync(Stranger, () => _clock.Advance(TimeSpan.FromMilliseconds(10))).IsCompleted);
            _clock.Advance(TimeSpan.FromMilliseconds(10));
        }
    }

    private Task<RpcResult<bool>> ReadAsync(Caller caller, Action read) =>
        _turns
            .RunAsync(
                caller,
                read,
                static it =>
                {
                    it();
                    return ValueTask.FromResult(RpcResult.Of(true));
                },
                TestContext.Current.CancellationToken
            )
            .AsTask();
}
