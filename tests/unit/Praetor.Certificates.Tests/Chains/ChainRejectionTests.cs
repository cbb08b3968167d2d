using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Trust;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Certificates.Tests.Chains;

/// <summary>
/// The certificate chains that an attacker would present. The comparison with Go covers many more chains, but it runs
/// only where Go is installed.
/// </summary>
public sealed class ChainRejectionTests : IDisposable
{
    private const string Host = "server.dc1.consul";
    private const string UnknownCA = "x509: certificate signed by unknown authority";
    private const string NotACA = "x509: certificate is not authorized to sign other certificates";
    private const string Expired = "x509: certificate has expired or is not yet valid";

    private static readonly DateTimeOffset Now = DateTimeOffset.UtcNow;

    private readonly TestCA _root = TestCA.Root();

    // It has the same subject as the trusted root certificate, so only the signatures differ.
    private readonly TestCA _forger = TestCA.Root();

    public void Dispose()
    {
        _root.Dispose();
        _forger.Dispose();
    }

    [Fact]
    public void Leaf_certificate_must_be_signed_by_the_trusted_CA()
    {
        using var other = TestCA.Root("CN=other");

        Assert.Null(Validate([_root.Issue(Host).Certificate]));
        Assert.Equal(UnknownCA, Validate([other.Issue(Host).Certificate]));
        Assert.Equal(UnknownCA, Validate([_forger.Issue(Host).Certificate]));
    }

    [Fact]
    public void Root_certificate_that_the_peer_sends_adds_no_trust()
    {
        var forged = _forger.Issue(Host).Certificate;

        Assert.Null(Validate([_root.Issue(Host).Certificate, _forger.Pem]));
        Assert.Equal(UnknownCA, Validate([forged, _forger.Pem]));
        Assert.Equal(UnknownCA, Validate([forged, _root.Pem]));
    }

    [Fact]
    public void Every_signature_of_a_chain_is_verified()
    {
        using var genuine = _root.Intermediate();
        using var forged = _forger.Intermediate();

        Assert.Null(Validate([genuine.Issue(Host).Certificate, genuine.Pem]));
        Assert.Equal(UnknownCA, Validate([forged.Issue(Host).Certificate, genuine.Pem]));
        Assert.Equal(UnknownCA, Validate([forged.Issue(Host).Certificate, forged.Pem]));
    }

    /// <summary>
    /// Every service in the mesh has a leaf certificate with its key, and could otherwise issue any identity to itself.
    /// </summary>
    [Theory]
    [InlineData(true, X509KeyUsageFlags.KeyCertSign, null)]
    [InlineData(true, X509KeyUsageFlags.DigitalSignature, NotACA)]
    [InlineData(false, X509KeyUsageFlags.KeyCertSign, NotACA)]
    [InlineData(null, X509KeyUsageFlags.KeyCertSign, NotACA)]
    public void Issuer_must_be_a_CA_that_may_sign_certificates(bool? isCA, X509KeyUsageFlags usage, string? fault)
    {
        List<X509Extension> extensions = [new X509KeyUsageExtension(usage, critical: true)];
        if (isCA is { } value)
        {
            extensions.Add(new X509BasicConstraintsExtension(value, false, 0, critical: true));
        }

        var issuer = _root.Issue("web.consul", [.. extensions]);

        Assert.Equal(fault, Validate([LeafSignedBy(issuer), issuer.Certificate]));
    }

    [Theory]
    [InlineData("server.dc1.consul", true)]
    [InlineData("SERVER.dc1.consul", true)]
    [InlineData("*.dc1.consul", true)]
    [InlineData("client.dc1.consul", false)]
    [InlineData("server.dc2.consul", false)]
    [InlineData("server.dc1.consul.example", false)]
    [InlineData("a.server.dc1.consul", false)]
    [InlineData("dc1.consul", false)]
    [InlineData("*.consul", false)]
    [InlineData("spiffe://server.dc1.consul", false)]
    public void Leaf_certificate_must_name_the_host(string name, bool isAccepted) =>
        Assert.Equal(isAccepted, Validate([_root.Issue(name).Certificate]) is null);

    [Theory]
    [InlineData(-1, 1, null)]
    [InlineData(-2, -1, Expired)]
    [InlineData(1, 2, Expired)]
    public void Leaf_and_intermediate_certificates_must_be_valid_now(int fromDays, int toDays, string? fault)
    {
        _root.Validity = (Now.AddDays(fromDays), Now.AddDays(toDays));
        using var issuer = _root.Intermediate();

        Assert.Equal(fault, Validate([_root.Issue(Host).Certificate])?[..Expired.Length]);
        Assert.Equal(fault, Validate([issuer.Issue(Host).Certificate, issuer.Pem])?[..Expired.Length]);
    }

    [Fact]
    public void Certificate_for_clients_is_rejected_for_a_server()
    {
        Assert.Null(Validate([LeafFor(CertificatePurpose.Server)]));
        Assert.Equal(
            "x509: certificate specifies an incompatible key usage",
            Validate([LeafFor(CertificatePurpose.Client)])
        );

        string LeafFor(Oid purpose) =>
            _root.Issue(Host, new X509EnhancedKeyUsageExtension([purpose], critical: false)).Certificate;
    }

    /// <param name="chain">The certificates that a server sends, in PEM. The leaf certificate is the first.</param>
    private string? Validate(string[] chain)
    {
        var sent = new X509Certificate2Collection();
        sent.ImportFromPem(string.Join('\n', chain));
        var trust = CertificateTrust.FromPem(_root.Pem);
        Assert.NotNull(trust);
        return trust.Validate(sent[0], sent.Skip(1), CertificatePurpose.Server, Host, Now);
    }

    /// <summary>
    /// Signs with a generator, because the simpler overload of .NET rejects an issuer that is not a CA.
    /// </summary>
    private static string LeafSignedBy((string Certificate, string Key) issuer)
    {
        using var certificate = X509Certificate2.CreateFromPem(issuer.Certificate);
        using var issuerKey = ECDsa.Create();
        issuerKey.ImportFromPem(issuer.Key);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(Host);
        var request = new CertificateRequest("CN=leaf", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(names.Build());
        using var leaf = request.Create(
            certificate.SubjectName,
            X509SignatureGenerator.CreateForECDsa(issuerKey),
            Now.AddDays(-1),
            Now.AddDays(1),
            [1]
        );
        return leaf.ExportCertificatePem();
    }
}
