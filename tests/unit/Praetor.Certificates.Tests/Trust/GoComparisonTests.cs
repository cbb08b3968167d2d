using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.TestKit;
using Praetor.TestKit.Network;
using Xunit;

namespace Praetor.Certificates.Tests.Trust;

/// <summary>
/// Goal: we accept the chains that Go's crypto/x509 accepts, and reject the others. Method: Go generates chains with
/// look-alikes, expired and cross-signed issuers, constraints, key usages and odd names, and gives its verdict on each.
/// </summary>
[Trait("Needs", "Go")]
public sealed class GoComparisonTests
{
    private static readonly int Scale = Effort.IsFull ? 15 : 1;

    [Fact]
    public async Task Certificate_verification_agrees_with_Go()
    {
        var chains = await GoChain.GenerateAsync(seed: TestSeeds.Shift(1), count: 2_000 * Scale);

        AssertSame(chains, [.. chains.AsParallel().AsOrdered().Select(Validate)]);
    }

    [Fact]
    public async Task Accepted_certificate_is_rejected_once_its_signature_is_changed()
    {
        var accepted = (await GoChain.GenerateAsync(seed: TestSeeds.Shift(3), count: 400 * Scale)).FindAll(static it =>
            it.Error == ""
        );
        var algorithms = new HashSet<string?>(StringComparer.Ordinal);
        foreach (var chain in accepted)
        {
            var sent = new X509Certificate2Collection();
            sent.ImportFromPem(chain.Certificates);
            algorithms.Add(sent[0].SignatureAlgorithm.Value);
            var changed = sent[0].RawData;
            changed[^2] ^= 1;
            sent[0] = X509CertificateLoader.LoadCertificate(changed);

            Assert.NotNull(Validate(chain with { Certificates = sent.ExportCertificatePems() }));
        }

        // ECDSA with SHA-256, RSA with SHA-256, RSA-PSS and Ed25519.
        Assert.Superset(
            new HashSet<string?>(
                ["1.2.840.10045.4.3.2", "1.2.840.113549.1.1.11", "1.2.840.113549.1.1.10", "1.3.101.112"],
                StringComparer.Ordinal
            ),
            algorithms
        );
    }

    [Fact]
    public async Task First_and_second_handshake_accept_the_same_certificates_as_Go()
    {
        var chains = await GoChain.GenerateAsync(seed: TestSeeds.Shift(2), count: 200 * Scale);
        var (usable, faults) = (new List<GoChain>(), new List<string?>());
        var rejectedByOpenSsl = 0;
        foreach (var chain in chains)
        {
            if (await CollectHandshakeFaultsAsync(chain) is [var first, var second])
            {
                // The known difference of docs/internals/certificates.md: OpenSSL has met a wrong signature in a chain
                // of its own.
                if (
                    chain is { IsServer: false, Error: "" }
                    && first?.EndsWith("EVP lib", StringComparison.Ordinal) == true
                )
                {
                    rejectedByOpenSsl++;
                    continue;
                }

                usable.AddRange(chain, chain);
                faults.AddRange(first, second);
            }
        }

        Assert.InRange(usable.Count / 2, chains.Count / 2, chains.Count);
        Assert.InRange(rejectedByOpenSsl, 0, chains.Count / 50);
        AssertSame(usable, faults);
    }

    private static void AssertSame(List<GoChain> chains, List<string?> faults)
    {
        var different = chains.Zip(faults).Where(static it => (it.First.Error == "") != (it.Second is null)).ToList();
        Assert.True(
            different.Count == 0,
            $"{different.Count} differ:\n{string.Join('\n', different.Select(static it => $"Go: {it.First.Error}; we: {it.Second}"))}\n{different.FirstOrDefault()}"
        );
        // Both verdicts are common, or the comparison would say little.
        Assert.InRange(faults.Count(static fault => fault is null), faults.Count / 5, faults.Count * 4 / 5);
    }

    private static string? Validate(GoChain chain)
    {
        var sent = new X509Certificate2Collection();
        sent.ImportFromPem(chain.Certificates);
        var purpose = chain.IsServer ? CertificatePurpose.Server : CertificatePurpose.Client;
        return CertificateTrust.FromPem(chain.CACertificates) is { } trust
            ? trust.Validate(
                sent[0],
                sent.Skip(1),
                purpose,
                chain.Host == "" ? null : chain.Host,
                DateTimeOffset.UtcNow
            )
            : "no authority";
    }

    /// <summary>Null if an agent would not start with these files, or OpenSSL would not send them.</summary>
    private static async Task<string?[]?> CollectHandshakeFaultsAsync(GoChain chain)
    {
        if (CertificateTrust.FromPem(chain.CACertificates) is not { } trust || LoadOwnCertificate(chain) is not { } own)
        {
            return null;
        }

        var server = new TlsServer { Certificate = own, ClientTrust = chain.IsServer ? null : trust };
        var client = new TlsClient
        {
            Trust = chain.IsServer ? trust : null,
            VerifiesHost = chain.Host != "",
            Certificate = chain.IsServer ? null : own,
        };
        return
        [
            await GetHandshakeFaultAsync(server, client, chain.Host),
            await GetHandshakeFaultAsync(server, client, chain.Host),
        ];
    }

    private static OwnCertificate? LoadOwnCertificate(GoChain chain)
    {
        try
        {
            // Go accepts a SHA-1 signature on a certificate that is itself a trusted CA, but OpenSSL does not send it.
            var own = OwnCertificate.Parse(chain.Certificates, chain.Key, trust: null);
            if (!own.Chain.TrueForAll(static it => it.Signature.IsSupported))
            {
                return null;
            }

            return own.Fault is null ? own : throw new CryptographicException(own.Fault);
        }
        catch (CryptographicException)
        {
            Assert.NotEqual("", chain.Error);
            return null;
        }
    }

    private static async Task<string?> GetHandshakeFaultAsync(TlsServer server, TlsClient client, string host)
    {
        var (serverEnd, clientEnd) = DuplexStream.Connect();
        var (accepting, connecting) = (new SslStream(serverEnd), new SslStream(clientEnd));
        var faults = await Task.WhenAll(
            SideAsync(accepting, accepting.AuthenticateAsServerAsync(server.Options(static _ => { }))),
            SideAsync(
                connecting,
                connecting.AuthenticateAsClientAsync(client.Options(host == "" ? "any.consul" : host))
            )
        );
        return faults[0] ?? faults[1];
    }

    /// <summary>Sends a byte both ways, so that a client would get a ticket to resume its session with.</summary>
    private static async Task<string?> SideAsync(SslStream tls, Task handshake)
    {
        await using var closed = tls;
        try
        {
            await handshake;
            await tls.WriteAsync(new byte[1]);
            await tls.ReadExactlyAsync(new byte[1]);
            return null;
        }
        catch (Exception failure) when (failure is AuthenticationException or IOException)
        {
            return failure.GetBaseException().Message;
        }
    }
}
