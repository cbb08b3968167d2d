using Praetor.Acl.Authorizer;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Server.Tests.Queries;

/// <summary>Bug: 3,000 waiting queries without a token took nine seconds after each write, and the cluster lost its leader.</summary>
public sealed class ReadTurnsTests
{
    private static readonly Caller Stranger = new("Internal.NodeDump", "", Authorizer.DenyAll, IsStateConfirmed: false);

    private readonly TimerClock _clock = new();
    private readonly ReadTurns _turns;

    public ReadTurnsTests() => _turns = new ReadTurns(processors: 2, _clock);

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

        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.True(ReadAsync(Stranger, static () => { }).IsCompleted);
        mayEnd.Set();
        await Task.WhenAll(slow, queued);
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

    private Task<bool> ReadAsync(Caller caller, Action read) =>
        _turns
            .RunAsync(
                caller,
                read,
                static it =>
                {
                    it();
                    return true;
                },
                TestContext.Current.CancellationToken
            )
            .AsTask();
}
