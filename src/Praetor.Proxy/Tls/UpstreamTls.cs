using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Envoy.Config.Core.V3;
using Envoy.Extensions.TransportSockets.Tls.V3;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Tls;

/// <summary>A cluster's TLS client settings, and the upstream identities that it expects. Immutable.</summary>
internal sealed class UpstreamTls
{
    private readonly TlsClient _client;
    private readonly string _serverName;
    private readonly string[] _expected;
    private readonly SslProtocols _versions;
    private readonly CipherSuitesPolicy? _suites;
    private readonly List<SslApplicationProtocol>? _protocols;

    /// <exception cref="RejectedResourceException">The configuration cannot be used.</exception>
    public UpstreamTls(TransportSocket socket, TlsMaterials materials, OwnIdentity? previous)
    {
        if (ResourceReader.Unpack(socket.TypedConfig) is not UpstreamTlsContext context)
        {
            throw new RejectedResourceException("the transport socket of a cluster is not an UpstreamTlsContext");
        }

        var common = context.CommonTlsContext ?? new CommonTlsContext();
        var validation = common.ValidationContext ?? new CertificateValidationContext();
        if (validation.CustomValidatorConfig is not null)
        {
            throw RejectedResourceException.Unsupported("custom_validator_config in a cluster");
        }

        Identity = materials.ChooseIdentity(common, previous);
        _client = new TlsClient
        {
            Trust = materials.ReadTrust(common),
            Certificate = Identity?.Certificate,
            VerifiesHost = false,
        };
        _expected =
        [
            .. validation
                .MatchSubjectAltNames.Concat(validation.MatchTypedSubjectAltNames.Select(static it => it.Matcher))
                .Select(static it =>
                    it is { HasExact: true }
                        ? it.Exact
                        : throw RejectedResourceException.Unsupported(
                            "a pattern for the subject alternative names of an upstream"
                        )
                ),
        ];
        if (_expected.Length > 0 && _client.Trust is null)
        {
            throw new RejectedResourceException(
                "a cluster matches subject alternative names, but has no root certificates to verify them with"
            );
        }

        // RFC 1035, section 2.3.4, which .NET enforces.
        _serverName = context.Sni.Split('.').All(static label => label.Length <= 63)
            ? context.Sni
            : throw new RejectedResourceException(
                "a label of the SNI has more than 63 characters: shorten the name of the service or subset"
            );
        (_versions, _suites) = (
            TlsMaterials.ChooseVersions(common.TlsParams),
            TlsMaterials.ChooseSuites(common.TlsParams)
        );
        _protocols = TlsMaterials.ChooseProtocols(common);
    }

    /// <summary>The client certificate, or null.</summary>
    public OwnIdentity? Identity { get; }

    /// <summary>The root certificates in PEM; empty if the upstream is not verified.</summary>
    public string CACertificates => string.Concat(_client.Trust?.Pems ?? []);

    /// <summary>Performs the handshake, and verifies the upstream's identity.</summary>
    /// <exception cref="AuthenticationException">
    /// The handshake failed, or the upstream is not the expected one.
    /// </exception>
    public async Task ConnectAsync(SslStream stream, CancellationToken cancellationToken)
    {
        var options = _client.Options(_serverName);
        (options.EnabledSslProtocols, options.CipherSuitesPolicy) = (_versions, _suites);
        options.ApplicationProtocols = _protocols;
        try
        {
            await stream.AuthenticateAsClientAsync(options, cancellationToken);
        }
        catch (ArgumentException invalid)
        {
            throw new AuthenticationException($"the SNI {_serverName} is not a valid host name", invalid);
        }

        var uris = stream.RemoteCertificate is X509Certificate2 shown ? CertificateTrust.GetUris(shown) : [];

        // Compare an expected SPIFFE ID only with URIs, because the mesh's CA signs any DNS name that a service
        // requests.
        if (
            _expected.Length > 0
            && !_expected.Any(name =>
                IsUri(name) ? uris is [var only] && only == name : CertificateTrust.HasName(stream, name)
            )
        )
        {
            var presented = uris.Count > 0 ? string.Join(", ", uris) : stream.RemoteCertificate?.Subject;
            throw new WrongUpstreamException(
                $"the upstream presented {presented} instead of {string.Join(" or ", _expected)}"
            );
        }
    }

    private static bool IsUri(string name) => name.Contains("://", StringComparison.Ordinal);
}

/// <summary>An upstream has a trusted certificate, but for another name.</summary>
internal sealed class WrongUpstreamException(string message) : AuthenticationException(message);
