using System.Net;
using Praetor.Foundation.Network;
using Praetor.Platform.Network;
using Xunit;

namespace Praetor.Platform.Tests.Network;

public sealed class SystemResolverTests
{
    [Fact]
    public async Task The_hosts_own_names_are_known() =>
        Assert.Contains(
            await new SystemResolver().ResolveAsync("localhost", CancellationToken.None),
            static address => IPAddress.IsLoopback(address)
        );

    [Theory]
    [InlineData("no.such.host.invalid")]
    [InlineData("two..dots")]
    public async Task Unknown_name_gives_the_error_text_of_Go(string name)
    {
        var unknown = await Assert.ThrowsAsync<TransportException>(() =>
            new SystemResolver().ResolveAsync(name, CancellationToken.None).AsTask()
        );
        Assert.Equal($"lookup {name}: no such host", unknown.Message);
    }

    [Fact]
    public Task Overlong_name_is_reported_as_unknown() => Unknown_name_gives_the_error_text_of_Go(new string('a', 300));
}
