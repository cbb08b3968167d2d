using Microsoft.Extensions.Logging;
using Praetor.Foundation.Network;
using Praetor.TestKit.Clocks;
using Praetor.TestKit.Logging;
using Xunit;

namespace Praetor.Foundation.Tests.Network;

public sealed class DescriptorLimitTests
{
    [Theory]
    [InlineData(1024, 768)]
    [InlineData(100_000, 99_488)]
    public void Connections_leave_descriptors_for_files(int openFilesMax, int firstRejected)
    {
        using var log = new LogRecorder();
        var limit = new DescriptorLimit(openFilesMax, new ManualClock(), new Logger<DescriptorLimit>(log));
        Assert.True(limit.Allows(firstRejected - 1));
        Assert.False(limit.Allows(firstRejected));
    }

    [Fact]
    public void Rejections_are_logged_once_in_a_while_with_their_number()
    {
        var clock = new ManualClock();
        using var log = new LogRecorder();
        var limit = new DescriptorLimit(1024, clock, new Logger<DescriptorLimit>(log));
        for (var n = 0; n < 100; n++)
        {
            Assert.False(limit.Allows(1000));
        }

        Assert.StartsWith("Refused 1 connections", Assert.Single(log.Lines).Text, StringComparison.Ordinal);
        clock.Advance(TimeSpan.FromSeconds(10));
        Assert.False(limit.Allows(1000));
        Assert.StartsWith("Refused 100 connections", log.Lines[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Without_a_limit_of_the_system_every_connection_is_allowed()
    {
        using var log = new LogRecorder();
        var limit = new DescriptorLimit(null, new ManualClock(), new Logger<DescriptorLimit>(log));
        Assert.True(limit.Allows(int.MaxValue));
    }
}
