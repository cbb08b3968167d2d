using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Issuing;
using Xunit;

namespace Praetor.Certificates.Tests.Issuing;

/// <summary>The certificates that <c>tls ca create</c> and <c>tls cert create</c> make.</summary>
public sealed class AgentAuthorityTests
{
    private static readonly DateTimeOffset Now = DateTimeOffset.UtcNow;

    [Fact]
    public void Authority_has_the_subject_of_Consul()
    {
        using var authority = AgentAuthority.Create(new AuthorityOptions { Days = 1 }, Now);

        Assert.Matches(
            "^C=US, O=HashiCorp Inc., L=San Francisco, S=CA, STREET=101 Second Street, (PostalCode|OID.2.5.4.17)=94105, CN=Consul Agent CA [0-9]+$",
            authority.Certificate.SubjectName.Decode(X500DistinguishedNameFlags.None)
        );
        Assert.Single(authority.Certificate.Extensions.OfType<X509AuthorityKeyIdentifierExtension>());
    }

    [Fact]
    public void Certificate_is_signed_by_its_authority()
    {
        using var authority = AgentAuthority.Create(new AuthorityOptions { Days = 1 }, Now);
        using var stranger = AgentAuthority.Create(new AuthorityOptions { Days = 1 }, Now);
        using var certificate = authority.Issue(Wish("server.dc1.consul"), Now);

        Assert.True(IsTrusted(certificate, authority));
        Assert.False(IsTrusted(certificate, stranger));
        Assert.True(certificate.MatchesHostname("server.dc1.consul", allowWildcards: false, allowCommonName: false));
    }

    [Fact]
    public void Authority_with_name_constraints_vouches_for_no_other_names()
    {
        var wish = new AuthorityOptions { Days = 1, PermittedNames = ["consul"] };
        using var authority = AgentAuthority.Create(wish, Now);
        using var permitted = authority.Issue(Wish("server.dc1.consul"), Now);
        using var other = authority.Issue(Wish("www.example.com"), Now);

        Assert.True(IsTrusted(permitted, authority));
        Assert.False(IsTrusted(other, authority));
    }

    private static CertificateOptions Wish(string name) =>
        new()
        {
            Days = 1,
            CommonName = name,
            DnsNames = [name],
        };

    private static bool IsTrusted(X509Certificate2 certificate, AgentAuthority authority)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.CustomTrustStore.Add(authority.Certificate);
        return chain.Build(certificate);
    }
}
