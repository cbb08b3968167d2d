using System.Security.Cryptography;

namespace Praetor.Foundation.Signing;

/// <summary>
/// Makes and reads keys, signing requests and certificates, all as PEM text. It decides nothing: its callers choose
/// names, numbers and times. A seam, because keys and signatures need entropy and milliseconds. From any thread.
/// </summary>
/// <remarks>
/// Every method throws <see cref="CryptographicException"/> for input that it cannot use. The message never quotes a
/// key.
/// </remarks>
public interface ICertificateIssuer
{
    /// <summary>
    /// A new private key: <c>ec</c> with 224, 256, 384 or 521 bits, or <c>rsa</c> with 2,048 or 4,096.
    /// </summary>
    string NewKey(string type, int bits);

    /// <summary>The public half of a private key.</summary>
    SubjectKey PublicKeyOf(string privateKey);

    /// <summary>A request to sign the public half of a key for these names.</summary>
    string NewRequest(string privateKey, SubjectNames names);

    /// <summary>
    /// The key and the alternative names of a request. Its own signature is not checked, and nothing else of it is
    /// read.
    /// </summary>
    SigningRequest RequestOf(string request);

    /// <summary>What the first certificate of a text says.</summary>
    CertificateDetails DetailsOf(string certificate);

    /// <summary>A new certificate with exactly what the plan says.</summary>
    string Sign(CertificatePlan plan, Signer signer);

    /// <summary>A certificate with the name, key and extensions of a root, issued by another authority.</summary>
    string CrossSign(string root, CertificateTerms terms, Signer signer);

    /// <summary>Why a certificate is not valid under a root at this time; null if it is.</summary>
    string? FaultOfChain(string certificate, string root, DateTimeOffset now);
}

/// <summary>An authority that signs certificates.</summary>
/// <param name="PrivateKey">Its key in PEM.</param>
/// <param name="Certificate">Its certificate in PEM; null while a root signs itself.</param>
public sealed record Signer(string PrivateKey, string? Certificate)
{
    /// <summary>Only the type's name: the generated text would show the key.</summary>
    public override string ToString() => nameof(Signer);
}
