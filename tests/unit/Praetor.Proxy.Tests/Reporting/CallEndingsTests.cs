using Microsoft.AspNetCore.Http;
using Praetor.Model.Proxies;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.TestKit.Clocks;
using Xunit;

namespace Praetor.Proxy.Tests.Reporting;

public sealed class CallEndingsTests
{
    private readonly ManualClock _clock = new();
    private readonly DefaultHttpContext _context = new();

    /// <summary>Bug: abandoned calls counted as failures only if more than two thirds were abandoned.</summary>
    [Theory]
    [InlineData(0.01, CallOutcomes.Cancelled)]
    [InlineData(0.1, CallOutcomes.Abandoned)]
    [InlineData(19, CallOutcomes.Abandoned)]
    [InlineData(20, CallOutcomes.Cancelled)]
    public void Client_that_leaves_has_abandoned_the_call_unless_it_left_at_once_or_left_a_long_poll(
        double seconds,
        string outcome
    )
    {
        _context.RequestAborted = new CancellationToken(canceled: true);
        using var call = CreateCall();
        _clock.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Equal(outcome, CallEndings.Classify(call));
    }

    [Theory]
    [InlineData(404, CallOutcomes.Passed)]
    [InlineData(500, CallOutcomes.Failed)]
    public void Response_of_the_application_fails_only_with_a_server_error(int status, string outcome)
    {
        _context.Response.StatusCode = status;
        using var call = CreateCall();

        Assert.Equal(outcome, CallEndings.Classify(call));
    }

    [Fact]
    public void Replies_of_the_proxy_have_their_own_outcomes()
    {
        LocalReply[] replies = [LocalReply.Denied, LocalReply.NoRoute, LocalReply.TimedOut, LocalReply.Overflow];
        using var call = CreateCall();

        var outcomes = replies.Select(reply =>
        {
            (call.Failure, _context.Response.StatusCode) = (reply.Because("a cause"), reply.Status);
            return CallEndings.Classify(call);
        });

        Assert.Equal([CallOutcomes.Denied, CallOutcomes.NoRoute, CallOutcomes.Timeout, CallOutcomes.Failed], outcomes);
    }

    [Theory]
    [InlineData(null, 15, CallOutcomes.Passed)]
    [InlineData(null, 1, CallOutcomes.Failed)]
    [InlineData(100L, 15, CallOutcomes.Failed)]
    public void Response_that_breaks_has_failed_unless_it_is_a_stream(long? length, int seconds, string outcome)
    {
        _context.Response.ContentLength = length;
        using var call = CreateCall();
        call.TimeToResponse = TimeSpan.Zero;
        call.Failure = LocalReply.Terminated.Because("a cause");
        _clock.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Equal(outcome, CallEndings.Classify(call));
    }

    // The outcome does not depend on the connection or on its configuration.
    private HttpCall CreateCall() => new(_context, downstream: null!, chain: null!, table: null!, _clock);
}
