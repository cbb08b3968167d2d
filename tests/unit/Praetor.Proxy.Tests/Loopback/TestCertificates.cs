using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Connections;
using Praetor.TestKit.Network;

namespace Praetor.Proxy.Tests.Loopback;

/// <summary>The ways in which <see cref="TestCertificates"/> can issue a leaf certificate.</summary>
public enum Leaf
{
    Valid,
    WithIntermediate,
    IntermediateNotSent,
    ForeignCA,
    ForeignCAWithItsRoot,
    PeerCA,
    Expired,
    NotYetValid,
    OnlyForCodeSigning,
}

/// <summary>The CAs that replace those of the recordings, and their leaf certificates. Tests share the CAs.</summary>
internal static class TestCertificates
{
    // The two trust domains that the recordings use.
    public const string Domain = "11111111-2222-3333-4444-555555555555.consul";
    public const string PeerDomain = "66666666-7777-8888-9999-aaaaaaaaaaaa.consul";

    private static readonly TestCA Root = TestCA.Root();
    private static readonly TestCA PeerRoot = TestCA.Root("CN=peer");

    // It has the same name as the real root certificate, so only the signature tells the two apart.
    private static readonly TestCA ForeignRoot = TestCA.Root();

    public static string GetRootPem(string domain) => domain == PeerDomain ? PeerRoot.Pem : Root.Pem;

    public static string FormatSpiffeId(string service, string domain = Domain) =>
        $"spiffe://{domain}/ns/default/dc/dc1/svc/{service}";

    /// <param name="name">A SPIFFE ID or a DNS name.</param>
    public static OwnCertificate For(string name, Leaf leaf = Leaf.Valid)
    {
        var (chain, key) = PemsFor(name, leaf);
        return OwnCertificate.FromPem(chain, key);
    }

    public static (string Chain, string Key) PemsFor(string name, Leaf leaf) =>
        leaf switch
        {
            Leaf.Valid => Root.Issue(name),
            Leaf.WithIntermediate => FromIntermediate(name, fromDay: -1, toDay: 1),
            Leaf.IntermediateNotSent => WithoutIntermediate(name),
            Leaf.ForeignCA => ForeignRoot.Issue(name),
            Leaf.ForeignCAWithItsRoot => WithIssuer(ForeignRoot, name),
            Leaf.PeerCA => PeerRoot.Issue(name),
            Leaf.Expired => FromIntermediate(name, fromDay: -2, toDay: -1),
            Leaf.NotYetValid => FromIntermediate(name, fromDay: 1, toDay: 2),
            Leaf.OnlyForCodeSigning => Root.Issue(
                name,
                new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.3")], critical: false)
            ),
            _ => throw new ArgumentOutOfRangeException(nameof(leaf)),
        };

    /// <summary>The days count from now, because certificates are verified with the system's clock.</summary>
    private static (string, string) FromIntermediate(string name, int fromDay, int toDay)
    {
        using var intermediate = Root.Intermediate();
        intermediate.Validity = (DateTimeOffset.UtcNow.AddDays(fromDay), DateTimeOffset.UtcNow.AddDays(toDay));
        return WithIssuer(intermediate, name);
    }

    private static (string, string) WithIssuer(TestCA issuer, string name)
    {
        var (certificate, key) = issuer.Issue(name);
        return ($"{certificate}\n{issuer.Pem}", key);
    }

    private static (string, string) WithoutIntermediate(string name)
    {
        using var intermediate = Root.Intermediate();
        return intermediate.Issue(name);
    }
}
