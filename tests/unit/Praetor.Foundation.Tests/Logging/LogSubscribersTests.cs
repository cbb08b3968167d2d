using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;
using Xunit;

namespace Praetor.Foundation.Tests.Logging;

public sealed class LogSubscribersTests
{
    private readonly LogSubscribers _log = new();

    [Fact]
    public void The_lowest_level_of_all_clients_decides_what_is_formatted()
    {
        Assert.Equal(LogLevel.None, _log.LevelMin);
        using var errors = _log.Add(LogLevel.Error, asJson: false);
        using (_log.Add(LogLevel.Debug, asJson: false))
        {
            Assert.Equal(LogLevel.Debug, _log.LevelMin);
        }

        Assert.Equal(LogLevel.Error, _log.LevelMin);
    }

    [Fact]
    public void Lines_that_a_client_does_not_read_are_dropped_and_counted()
    {
        using var client = _log.Add(LogLevel.Trace, asJson: false);
        for (var i = 0; i < 600; i++)
        {
            _log.Offer(LogLevel.Information, static _ => "line\n");
        }

        Assert.Equal(600 - 512, client.TakeDropped());
        Assert.Equal(0, client.TakeDropped());
        Assert.Equal(512, client.Lines.Count);
    }

    [Fact]
    public void A_client_that_comes_while_the_agent_stops_is_not_kept_waiting()
    {
        _log.Close();
        using var late = _log.Add(LogLevel.Trace, asJson: false);

        Assert.True(late.Lines.Completion.IsCompleted);
    }
}
