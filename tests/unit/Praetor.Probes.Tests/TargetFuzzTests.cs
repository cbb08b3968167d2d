using Praetor.Sockets;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Probes.Tests;

public sealed class TargetFuzzTests
{
    [Fact]
    [FuzzTarget(typeof(Target))]
    [FuzzTarget(typeof(PortNames))]
    public void Decoder_survives_broken_addresses_of_checks()
    {
        // The first name loads /etc/services. That memory does not depend on the input.
        Assert.True(PortNames.TryParse("http", out _));
        DecoderFuzz.RunTexts(
            ["127.0.0.1:80", "[::1%lo]:65535", "web.service.consul:8080", "web:https"],
            static text =>
            {
                var isRead = Target.TryParse(text, out _, out var fault);
                Assert.Equal(isRead, fault.Length == 0);
                return isRead;
            }
        );
    }
}
