using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Praetor.Platform.Tls;

/// <summary>
/// Decides whether a peer's certificate is signed by one of the configured authorities and valid for its purpose, with the rules of Go's
/// <c>crypto/x509</c>. It does not check host names.
/// </summary>
/// <param name="authorities">The authorities, which need not be self-signed.</param>
internal sealed class PeerTrust(X509Certificate2Collection authorities)
{
    private static readonly Oid ServerPurpose = new("1.3.6.1.5.5.7.3.1");
    private static readonly Oid ClientPurpose = new("1.3.6.1.5.5.7.3.2");

    /// <summary>What the framework needs to build the chain that <see cref="FaultOf"/> judges.</summary>
    /// <param name="isServer">Whether the peer is the server of the connection.</param>
    public X509ChainPolicy PolicyFor(bool isServer)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            // A peer sends its intermediate certificates. Nothing is fetched from an address that a peer's certificate names.
            DisableCertificateDownloads = true,
        };
        policy.ApplicationPolicy.Add(isServer ? ServerPurpose : ClientPurpose);
        policy.CustomTrustStore.AddRange(authorities);
        return policy;
    }

    /// <summary>Why a peer is not trusted; null if it is.</summary>
    public string? FaultOf(X509Chain? chain, SslPolicyErrors errors)
    {
        if (chain is null || errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable))
        {
            return "the peer did not provide a certificate";
        }

        if (!errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors))
        {
            return null;
        }

        var faults = chain.ChainStatus.Where(status => !IsAnchored(chain, status.Status)).ToList();
        return faults.Count == 0
            ? null
            : $"the peer's certificate is not trusted: {string.Join(' ', faults.Select(static it => it.StatusInformation))} "
                + $"subject={chain.ChainElements[0].Certificate.Subject} issuer={chain.ChainElements[0].Certificate.Issuer}";
    }

    /// <summary>
    /// Whether the chain ends at an intermediate certificate that is configured as an authority. Its own issuer is missing then, which
    /// the framework reports and Go ignores. All bytes are compared: <c>X509Certificate.Equals</c> compares only issuer and serial number.
    /// </summary>
    private bool IsAnchored(X509Chain chain, X509ChainStatusFlags status) =>
        status == X509ChainStatusFlags.PartialChain
        && authorities.Any(authority =>
            authority.RawDataMemory.Span.SequenceEqual(chain.ChainElements[^1].Certificate.RawDataMemory.Span)
        );
}
