using System.Net.Security;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Listeners;
using Praetor.TestKit.Fuzzing;
using Xunit;

namespace Praetor.Proxy.Tests.Listeners;

public sealed class ClientHelloTests
{
    [Fact]
    [FuzzTarget(typeof(ClientHello))]
    public async Task SNI_is_read_from_a_ClientHello_and_a_damaged_one_throws_no_exception()
    {
        using var sent = new MemoryStream();
        await using var client = new SslStream(sent);
        await Assert.ThrowsAsync<IOException>(() =>
            client.AuthenticateAsClientAsync(TlsClient.Default.Options("My_API.xn--bcher-kva.consul"))
        );

        Assert.Equal("my_api.xn--bcher-kva.consul", ClientHello.ReadServerName(sent.ToArray()));
        DecoderFuzz.Run([sent.ToArray()], static bytes => ClientHello.ReadServerName(bytes).Length > 0);
    }
}
