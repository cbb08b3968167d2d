using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Certificates.Tests.Trust;

/// <summary>A peer chooses the addresses in its certificate, so no handshake may connect to one.</summary>
public sealed class IssuerAddressTests
{
    [Theory]
    [InlineData("none")]
    [InlineData("machine")]
    [InlineData("file")]
    public async Task Handshake_fetches_no_address_from_a_certificate(string caCertificates)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var root = TestCA.Root();
        using var missing = root.Intermediate();
        string[] address = [$"http://{listener.LocalEndpoint}/issuer"];
        var (certificate, key) = missing.Issue("a", new X509AuthorityInformationAccessExtension(address, address));
        var own = OwnCertificate.FromPem(certificate, key);
        var trust = caCertificates switch
        {
            "none" => null,
            "machine" => CertificateTrust.Machine,
            _ => CertificateTrust.FromPem(root.Pem),
        };

        var (serverEnd, clientEnd) = DuplexStream.Connect();
        await using var server = new SslStream(serverEnd);
        await using var client = new SslStream(clientEnd);
        var failure = await Record.ExceptionAsync(() =>
            Task.WhenAll(
                client.AuthenticateAsClientAsync(new TlsClient { Trust = trust, Certificate = own }.Options("a")),
                server.AuthenticateAsServerAsync(
                    new TlsServer { Certificate = own, ClientTrust = trust }.Options(static _ => { })
                )
            )
        );

        Assert.Equal(trust is null, failure is null);
        Assert.False(listener.Pending());
    }
}
