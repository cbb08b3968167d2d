using System.Net;
using Praetor.Rpc.Port;
using Xunit;

namespace Praetor.Rpc.Tests.Port;

public sealed class JoinSourceLinkTests
{
    [Theory]
    [InlineData("", "10.0.0.7")]
    [InlineData("10.9.9.9", "10.9.9.9,10.0.0.7")]
    public void Client_cannot_keep_its_address_out_of_the_log(string claimed, string logged) =>
        Assert.Equal(logged, JoinSourceLink.WithSource(new() { Source = claimed }, IPAddress.Parse("10.0.0.7")).Source);
}
