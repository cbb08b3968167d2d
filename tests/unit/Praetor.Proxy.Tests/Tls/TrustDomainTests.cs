using System.Net.Security;
using System.Security.Authentication;
using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Google.Protobuf.WellKnownTypes;
using Praetor.Certificates.Connections;
using Praetor.Proxy.Tls;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Proxy.Tests.Tls;

public sealed class TrustDomainTests
{
    [Theory]
    [InlineData("west.consul", true)]
    [InlineData("east.consul", false)]
    [InlineData("north.consul", false)]
    public async Task Root_certificates_of_a_peer_are_trusted_only_for_its_own_trust_domain(
        string claimed,
        bool isAccepted
    )
    {
        using var east = TestCA.Root("CN=east");
        using var west = TestCA.Root("CN=west");
        var uri = $"spiffe://{claimed}/ns/default/dc/dc1/svc/web";
        var (certificate, key) = west.Issue(uri);
        var client = new TlsClient { Trust = null, Certificate = OwnCertificate.FromPem(certificate, key) };
        var (toServer, toClient) = DuplexStream.Connect();
        await using var near = new SslStream(toServer);
        await using var far = new SslStream(toClient);

        var accepting = BuildListener(east, west).AcceptAsync(far, CancellationToken.None);
        await near.AuthenticateAsClientAsync(client.Options("api"));

        if (isAccepted)
        {
            Assert.Equal(uri, (await accepting).Uri);
        }
        else
        {
            await Assert.ThrowsAnyAsync<AuthenticationException>(() => accepting);
        }
    }

    private static DownstreamTls BuildListener(TestCA east, TestCA west)
    {
        var (certificate, key) = east.Issue("api");
        var domains = new SPIFFECertValidatorConfig();
        domains.TrustDomains.Add(
            new SPIFFECertValidatorConfig.Types.TrustDomain
            {
                Name = "east.consul",
                TrustBundle = new() { InlineString = east.Pem },
            }
        );
        domains.TrustDomains.Add(
            new SPIFFECertValidatorConfig.Types.TrustDomain
            {
                Name = "west.consul",
                TrustBundle = new() { InlineString = west.Pem },
            }
        );
        var common = new CommonTlsContext
        {
            TlsCertificates =
            {
                new TlsCertificate
                {
                    CertificateChain = new() { InlineString = certificate },
                    PrivateKey = new() { InlineString = key },
                },
            },
            ValidationContext = new() { CustomValidatorConfig = new() { TypedConfig = Any.Pack(domains) } },
        };
        return new DownstreamTls(
            new TransportSocket
            {
                TypedConfig = Any.Pack(
                    new DownstreamTlsContext { CommonTlsContext = common, RequireClientCertificate = true }
                ),
            },
            new TlsMaterials(Assert.Fail),
            previous: null
        );
    }
}
