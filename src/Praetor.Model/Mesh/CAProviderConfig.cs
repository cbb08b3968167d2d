using Praetor.Foundation.Decoding;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Mesh;

/// <summary>
/// The <see cref="CAConfiguration.Config"/> of the built-in provider, with types. Vault has the same keys, but for key
/// and root.
/// </summary>
[WireRecord]
[ShapedRecord]
public sealed partial record CAProviderConfig
{
    /// <summary>The key of the root in PEM; empty to generate one.</summary>
    public string PrivateKey { get; init; } = "";

    /// <summary>The root in PEM; empty to generate one.</summary>
    public string RootCert { get; init; } = "";

    /// <summary>Of a generated key: <c>ec</c> or <c>rsa</c>.</summary>
    public string PrivateKeyType { get; init; } = "";

    /// <summary>The length of a generated key.</summary>
    public int PrivateKeyBits { get; init; }

    public GoDuration LeafCertTTL { get; init; }

    public GoDuration IntermediateCertTTL { get; init; }

    public GoDuration RootCertTTL { get; init; }

    /// <summary>How many leaves the leader signs in a second; 0 for no limit.</summary>
    public double CSRMaxPerSecond { get; init; }

    /// <summary>How many leaves the leader signs at once, if the rate has no limit; 0 for any number.</summary>
    public int CSRMaxConcurrent { get; init; }

    /// <summary>Whether this provider refuses to cross-sign the root that replaces its own.</summary>
    public bool DisableCrossSigning { get; init; }

    /// <summary>Whether lifetimes are taken without the usual bounds.</summary>
    public bool SkipValidate { get; init; }
}
