using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Issuing;
using Xunit;

namespace Praetor.Certificates.Tests.Issuing;

/// <summary>The certificates that <c>tls ca create</c> and <c>tls cert create</c> make.</summary>
public sealed class AgentCATests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UtcNow;

    [Fact]
    public void Subject_names_Praetor_by_default()
    {
        using var ca = AgentCA.Create(new CAOptions { Days = 1 }, Now);

        Assert.Matches("^CN=Praetor Agent CA [0-9]+, O=Praetor$", ca.Certificate.Subject);
    }

    [Fact]
    public void CA_has_the_subject_of_Consul()
    {
        using var ca = AgentCA.Create(new CAOptions { Days = 1, HasConsulSubject = true }, Now);

        Assert.Matches(
            "^C=US, O=HashiCorp Inc., L=San Francisco, S=CA, STREET=101 Second Street, (PostalCode|OID.2.5.4.17)=94105, CN=Consul Agent CA [0-9]+$",
            ca.Certificate.SubjectName.Decode(X500DistinguishedNameFlags.None)
        );
        Assert.Single(ca.Certificate.Extensions.OfType<X509AuthorityKeyIdentifierExtension>());
    }

    [Fact]
    public void Certificate_is_signed_by_its_CA()
    {
        using var ca = AgentCA.Create(new CAOptions { Days = 1 }, Now);
        using var foreignCA = AgentCA.Create(new CAOptions { Days = 1 }, Now);
        using var certificate = ca.Issue(Wish("server.dc1.consul"), Now);

        Assert.True(IsTrusted(certificate, ca));
        Assert.False(IsTrusted(certificate, foreignCA));
        Assert.True(certificate.MatchesHostname("server.dc1.consul", allowWildcards: false, allowCommonName: false));
    }

    [Fact]
    public void CA_with_name_constraints_is_not_trusted_for_other_names()
    {
        var wish = new CAOptions { Days = 1, PermittedNames = ["consul"] };
        using var ca = AgentCA.Create(wish, Now);
        using var permitted = ca.Issue(Wish("server.dc1.consul"), Now);
        using var other = ca.Issue(Wish("www.example.com"), Now);

        Assert.True(IsTrusted(permitted, ca));
        Assert.False(IsTrusted(other, ca));
    }

    private static CertificateOptions Wish(string name) =>
        new()
        {
            Days = 1,
            CommonName = name,
            DnsNames = [name],
        };

    private static bool IsTrusted(X509Certificate2 certificate, AgentCA ca)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.CustomTrustStore.Add(ca.Certificate);
        return chain.Build(certificate);
    }
}
