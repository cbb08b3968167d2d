using System.Security.Cryptography;
using System.Text.Json;
using Praetor.Foundation.Signing;

namespace Praetor.TestKit.Signing;

/// <summary>
/// Keys, requests and certificates as JSON of what they say, without cryptography. The same seed gives the same keys.
/// </summary>
public sealed class SimulatedIssuer(int seed = 1) : ICertificateIssuer
{
    private int _keys;

    /// <inheritdoc/>
    public string NewKey(string type, int bits) =>
        Serialize(
            new SubjectKey(FormattableString.Invariant($"key-{seed}-{Interlocked.Increment(ref _keys)}"), type, bits)
        );

    /// <inheritdoc/>
    public SubjectKey DerivePublicKey(string privateKey) => Deserialize<SubjectKey>(privateKey);

    /// <inheritdoc/>
    public string NewRequest(string privateKey, SubjectNames names) =>
        Serialize(new SigningRequest(DerivePublicKey(privateKey), names));

    /// <inheritdoc/>
    public (string PrivateKey, string Request) NewKeyAndRequest(string type, int bits, SubjectNames names)
    {
        var key = NewKey(type, bits);
        return (key, NewRequest(key, names));
    }

    /// <inheritdoc/>
    public string ReadAuthorityKeyId(string certificate) => GetDetails(certificate).AuthorityKeyId;

    /// <inheritdoc/>
    public SigningRequest ParseRequest(string request) => Deserialize<SigningRequest>(request);

    /// <inheritdoc/>
    public CertificateDetails GetDetails(string certificate) => Deserialize<CertificateDetails>(certificate);

    /// <inheritdoc/>
    public string Sign(CertificatePlan plan, Signer signer) =>
        Serialize(
            new CertificateDetails
            {
                Fingerprint = FormattableString.Invariant($"{plan.Key.Encoded}/{plan.Terms.Serial}"),
                Key = plan.Key,
                KeyId = plan.Key.Encoded,
                AuthorityKeyId = DerivePublicKey(signer.PrivateKey).Encoded,
                IsCA = plan.Role != CertificateRole.Leaf,
                Names = plan.Names,
                Terms = plan.Terms,
            }
        );

    /// <inheritdoc/>
    public string CrossSign(string root, CertificateTerms terms, Signer signer) =>
        Sign(new CertificatePlan(CertificateRole.Root, GetDetails(root).Key, GetDetails(root).Names, terms), signer);

    /// <inheritdoc/>
    public string? ValidateChain(string certificate, string root, DateTimeOffset now) =>
        GetDetails(certificate).AuthorityKeyId != GetDetails(root).KeyId
            ? "x509: certificate signed by unknown authority"
        : GetDetails(certificate).Terms.NotAfter < now ? "x509: certificate has expired"
        : null;

    private static string Serialize<T>(T value) => JsonSerializer.Serialize(value) + "\n";

    private static T Deserialize<T>(string text) =>
        (text.StartsWith('{') ? JsonSerializer.Deserialize<T>(text.Split('\n')[0]) : default)
        ?? throw new CryptographicException("no PEM-encoded data found");
}
