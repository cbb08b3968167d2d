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
    public async Task Name_is_found_in_a_hello_and_damaged_hellos_throw_nothing()
    {
        using var sent = new MemoryStream();
        await using var client = new SslStream(sent);
        await Assert.ThrowsAsync<IOException>(() =>
            client.AuthenticateAsClientAsync(TlsClient.Default.Options("My_API.xn--bcher-kva.consul"))
        );

        Assert.Equal("my_api.xn--bcher-kva.consul", ClientHello.ServerNameOf(sent.ToArray()));
        DecoderFuzz.Run([sent.ToArray()], static bytes => ClientHello.ServerNameOf(bytes).Length > 0);
    }
}
