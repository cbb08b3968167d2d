using Envoy.Config.Listener.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Envoy.Type.Matcher.V3;
using Praetor.Xds.Resources;

namespace Praetor.Xds.Secrets;

/// <summary>
/// Puts certificates into TLS contexts, in either <see cref="CertificateForm"/>. Each method takes a secret together with its
/// content, so no listener or cluster can name a secret that the agent cannot send yet.
/// </summary>
/// <param name="form">The form that the proxy needs.</param>
/// <param name="resources">Gets each secret that a context names.</param>
internal sealed class TlsContexts(CertificateForm form, ResourceSet resources)
{
    /// <summary>Returns the names of the secrets that a filter chain gets from the agent.</summary>
    public static IEnumerable<string> ListSecrets(FilterChain chain) =>
        chain.TransportSocket?.TypedConfig?.TryUnpack<DownstreamTlsContext>(out var tls) == true
            ? ListSecrets(tls.CommonTlsContext)
            : [];

    /// <summary>Returns the names of the secrets that a TLS context gets from the agent.</summary>
    public static IEnumerable<string> ListSecrets(CommonTlsContext? common) =>
        from reference in common?.TlsCertificateSdsSecretConfigs.Append(
            common.CombinedValidationContext?.ValidationContextSdsSecretConfig
        ) ?? []
        where reference?.SdsConfig?.Ads is not null
        select reference.Name;

    /// <summary>Adds a certificate that the proxy presents.</summary>
    public void Present(CommonTlsContext common, SecretNode secret, SecretContent content)
    {
        // Files are secrets in both forms, because a proxy reloads only the files that a secret names.
        if (form == CertificateForm.Secrets || secret is FileCertificateSecret)
        {
            common.TlsCertificateSdsSecretConfigs.Add(Refer(secret));
        }
        else
        {
            common.TlsCertificates.Add(content.Certificate);
        }
    }

    /// <summary>Makes a cluster accept only the expected SPIFFE IDs, of which there must be at least one.</summary>
    public void VerifyServers(
        CommonTlsContext common,
        SecretNode secret,
        SecretContent roots,
        IReadOnlyList<string> expected
    )
    {
        var names = new CertificateValidationContext
        {
            MatchSubjectAltNames = { expected.Select(static it => new StringMatcher { Exact = it }) },
        };
        if (form == CertificateForm.Secrets)
        {
            Combine(common, names, secret);
        }
        else
        {
            names.MergeFrom(roots.Roots);
            common.ValidationContext = names;
        }
    }

    /// <summary>Makes a listener verify the certificates of its clients, which may have none unless they are required.</summary>
    public void VerifyClients(CommonTlsContext common, SecretNode secret, SecretContent roots, bool areRequired)
    {
        if (form == CertificateForm.Inline)
        {
            common.ValidationContext = roots.Roots;
            return;
        }

        if (!areRequired)
        {
            // With any matcher, Envoy demands a certificate regardless of require_client_certificate.
            Combine(common, new CertificateValidationContext(), secret);
            return;
        }

        // Every certificate of the mesh matches. With a matcher, Envoy rejects a secret without root certificates instead of
        // admitting everyone.
        var anySpiffeId = new SubjectAltNameMatcher
        {
            SanType = SubjectAltNameMatcher.Types.SanType.Uri,
            Matcher = new StringMatcher { Prefix = "spiffe://" },
        };
        Combine(common, new CertificateValidationContext { MatchTypedSubjectAltNames = { anySpiffeId } }, secret);
    }

    private void Combine(CommonTlsContext common, CertificateValidationContext names, SecretNode roots) =>
        common.CombinedValidationContext = new()
        {
            DefaultValidationContext = names,
            ValidationContextSdsSecretConfig = Refer(roots),
        };

    /// <summary>
    /// The config source must never change, so it ignores <c>xds_fetch_timeout_ms</c>. With another source, Envoy waits for the
    /// secret again without subscribing to it, and then refuses all connections.
    /// </summary>
    private SdsSecretConfig Refer(SecretNode secret)
    {
        resources.Add(secret);
        return new SdsSecretConfig { Name = secret.Name, SdsConfig = Basics.SameStream(fetchTimeout: default) };
    }
}
