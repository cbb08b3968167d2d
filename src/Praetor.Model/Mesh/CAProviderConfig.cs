using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// The typed <see cref="CAConfiguration.Config"/> of the built-in provider. Vault has the same settings, except for the
/// private key and the root certificate.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record CAProviderConfig
{
    /// <summary>The root certificate's private key in PEM, or empty to generate one.</summary>
    public string PrivateKey { get; init; } = "";

    /// <summary>The root certificate in PEM, or empty to generate one.</summary>
    public string RootCert { get; init; } = "";

    /// <summary>The type of a generated key: <c>ec</c> or <c>rsa</c>.</summary>
    public string PrivateKeyType { get; init; } = "";

    /// <summary>The length of a generated key.</summary>
    public int PrivateKeyBits { get; init; }

    public GoDuration LeafCertTTL { get; init; }

    public GoDuration IntermediateCertTTL { get; init; }

    public GoDuration RootCertTTL { get; init; }

    /// <summary>How many leaf certificates the leader signs per second, or 0 for no limit.</summary>
    public double CSRMaxPerSecond { get; init; }

    /// <summary>
    /// How many leaf certificates the leader signs concurrently, or 0 for no limit. It applies only without a rate
    /// limit.
    /// </summary>
    public int CSRMaxConcurrent { get; init; }

    /// <summary>Prevents this provider from cross-signing the root certificate that replaces its own.</summary>
    public bool DisableCrossSigning { get; init; }

    /// <summary>Whether to accept TTLs outside the usual bounds.</summary>
    public bool SkipValidate { get; init; }
}
