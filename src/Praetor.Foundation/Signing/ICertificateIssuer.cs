using System.Security.Cryptography;

namespace Praetor.Foundation.Signing;

/// <summary>
/// Creates and parses keys, signing requests and certificates in PEM. The caller chooses all names, serial numbers and
/// times. This is a seam because keys and signatures need entropy and take milliseconds. Thread-safe.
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
    SubjectKey DerivePublicKey(string privateKey);

    /// <summary>Creates a certificate signing request for the key and the names.</summary>
    string NewRequest(string privateKey, SubjectNames names);

    /// <summary>Combines <see cref="NewKey"/> and <see cref="NewRequest"/>, which saves loading the key.</summary>
    (string PrivateKey, string Request) NewKeyAndRequest(string type, int bits, SubjectNames names);

    /// <summary>
    /// The key and the alternative names of a request. Its own signature is not checked, and nothing else of it is
    /// read.
    /// </summary>
    SigningRequest ParseRequest(string request);

    /// <summary>Parses the first certificate in the PEM text.</summary>
    CertificateDetails GetDetails(string certificate);

    /// <summary>The ID of the key that has signed the first certificate in the PEM text. Empty if it names none.</summary>
    string ReadAuthorityKeyId(string certificate);

    /// <summary>Issues a certificate with exactly the contents of the plan.</summary>
    string Sign(CertificatePlan plan, Signer signer);

    /// <summary>
    /// Issues a certificate with the name, key and extensions of a root certificate, signed by another CA.
    /// </summary>
    string CrossSign(string root, CertificateTerms terms, Signer signer);

    /// <summary>
    /// Verifies a certificate against a root certificate. Returns an error message, or null if it is valid.
    /// </summary>
    string? ValidateChain(string certificate, string root, DateTimeOffset now);
}

/// <summary>A CA that signs certificates.</summary>
/// <param name="PrivateKey">Its key in PEM.</param>
/// <param name="Certificate">Its certificate in PEM. Null when creating a self-signed root certificate.</param>
public sealed record Signer(string PrivateKey, string? Certificate)
{
    /// <summary>Only the type's name: the generated text would show the key.</summary>
    public override string ToString() => nameof(Signer);
}
