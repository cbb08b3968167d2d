using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Pem;
using Praetor.Certificates.Trust;
using Praetor.Foundation;
using Praetor.Foundation.Network;

namespace Praetor.Platform.Tls;

/// <summary>
/// The loaded certificates and the rules for the TLS connections of one protocol. Thread-safe, and immutable except for
/// its <see cref="MeshTls"/>.
/// </summary>
public sealed class TlsProfile
{
    private readonly MeshTls _mesh;
    private readonly CipherSuitesPolicy? _suites;
    private readonly List<string> _skipped = [];
    private OwnCertificate? _ofFile;

    /// <exception cref="TlsFileException">A required file is missing, invalid or not configured.</exception>
    internal TlsProfile(TlsProtocolSettings settings, TlsFiles files, MeshTls mesh)
    {
        if (Validate(settings) is { } fault)
        {
            throw new TlsFileException(fault);
        }

        (Settings, _mesh) = (settings, mesh);
        _ofFile = LoadCertificate(settings, files);
        CACertificates = LoadCACertificates(settings, files, _skipped);
        Expiry = ChainExpiry.Find(_ofFile, CACertificates);
        _suites = settings.CipherSuites.Count > 0 ? CreateCipherPolicy(settings.CipherSuites) : null;
    }

    /// <summary>The settings that this profile was made from.</summary>
    public TlsProtocolSettings Settings { get; }

    /// <summary>The certificate that the agent presents, with its key, or null.</summary>
    public OwnCertificate? Certificate =>
        Settings.AutoCertificate switch
        {
            AutoCertificateUse.Always => _mesh.Certificate ?? _ofFile,
            AutoCertificateUse.WithoutFile => _ofFile ?? _mesh.Certificate,
            _ => _ofFile,
        };

    /// <summary>The CA certificates that verify the remote side. Null if none are configured.</summary>
    public CertificateTrust? CACertificates { get; }

    /// <summary>
    /// The certificate that expires first in the chain from the agent to its CA. Null without certificates.
    /// </summary>
    public ChainExpiry? Expiry { get; }

    /// <summary>
    /// The damaged certificates in the CA files, each with its file and the reason. They are not trusted.
    /// </summary>
    internal IReadOnlyList<string> Skipped => _skipped;

    /// <summary>The certificates in the certificate file that are not sent.</summary>
    internal IEnumerable<(string File, string Subject)> Omitted =>
        _ofFile?.Omitted.Select(subject => (Settings.CertificateFile, subject)) ?? [];

    /// <summary>
    /// Whether the client of a connection from <c>AcceptAsync</c> is trusted only by the mesh CA, and therefore is not
    /// a server.
    /// </summary>
    public static bool IsOfMesh(SslStream connection) => connection is not AcceptedStream { IsOfMesh: false };

    /// <summary>Returns a copy that uses this certificate instead of the one from the file.</summary>
    private TlsProfile Showing(OwnCertificate certificate)
    {
        var other = (TlsProfile)MemberwiseClone();
        other._ofFile = certificate;
        return other;
    }

    /// <summary>
    /// Performs the server handshake on the server port or the gRPC port. The root certificates of
    /// <see cref="MeshTls"/> can also verify the client.
    /// </summary>
    /// <param name="connection">Owned by the result, and closed if the handshake fails.</param>
    /// <param name="protocols">What the client may choose by ALPN; a client that asks for none is accepted too.</param>
    /// <param name="cancellationToken">Ends the handshake.</param>
    /// <exception cref="IOException">
    /// The handshake failed, or the client lacks a required trusted certificate.
    /// </exception>
    public ValueTask<SslStream> AcceptAsync(
        Stream connection,
        IReadOnlyList<SslApplicationProtocol> protocols,
        CancellationToken cancellationToken
    ) => AcceptAsync(connection, protocols, Settings.VerifiesIncoming, cancellationToken);

    /// <summary>
    /// Like <c>AcceptAsync</c>, but always requires a trusted client certificate. Needs <see cref="CACertificates"/>.
    /// </summary>
    public ValueTask<SslStream> AcceptVerifiedAsync(
        Stream connection,
        IReadOnlyList<SslApplicationProtocol> protocols,
        CancellationToken cancellationToken
    )
    {
        Invariant.Check(CACertificates is not null, "A client is verified with authorities.");
        return AcceptAsync(connection, protocols, verifiesClient: true, cancellationToken);
    }

    private async ValueTask<SslStream> AcceptAsync(
        Stream connection,
        IReadOnlyList<SslApplicationProtocol> protocols,
        bool verifiesClient,
        CancellationToken cancellationToken
    )
    {
        string? fault = null;
        var tls = new AcceptedStream(connection);
        var options = ServerOptions(
            protocols,
            reason => fault = reason,
            verifiesClient,
            _mesh.ClientTrust(),
            () => tls.IsOfMesh = true
        );
        await CompleteAsync(tls, tls.AuthenticateAsServerAsync(options, cancellationToken), () => fault);
        return tls;
    }

    /// <summary>Performs a server handshake in which the requested server name (SNI) selects the certificate.</summary>
    /// <param name="connection">Owned by the result, and closed if the handshake fails.</param>
    /// <param name="protocol">What the client may choose by ALPN.</param>
    /// <param name="choose">
    /// Returns the certificate for a server name, and whether a client certificate is required.
    /// </param>
    /// <param name="cancellationToken">Ends the handshake.</param>
    /// <exception cref="IOException">The handshake failed.</exception>
    public async ValueTask<SslStream> AcceptByNameAsync(
        Stream connection,
        SslApplicationProtocol protocol,
        Func<string, ValueTask<(OwnCertificate Certificate, bool VerifiesClient)>> choose,
        CancellationToken cancellationToken
    )
    {
        string? fault = null;
        var tls = new SslStream(connection);
        (string Name, SslServerAuthenticationOptions Options)? first = null;
        var handshake = tls.AuthenticateAsServerAsync(
            async (_, hello, _, _) =>
            {
                // After a HelloRetryRequest, .NET calls this again, and rejects other options. The name must stay,
                // because it has decided whether the client needs a certificate.
                if (first is var (name, known))
                {
                    return name == hello.ServerName
                        ? known
                        : throw new AuthenticationException("the client has changed its server name");
                }

                var (certificate, verifiesClient) = await choose(hello.ServerName);
                var options = Showing(certificate)
                    .ServerOptions([protocol], reason => fault = reason, verifiesClient, _mesh.ClientTrust());
                first = (hello.ServerName, options);
                return options;
            },
            state: null,
            cancellationToken
        );
        await CompleteAsync(tls, handshake, () => fault);
        return tls;
    }

    /// <summary>
    /// Performs a server handshake that never requests a client certificate, regardless of the settings.
    /// </summary>
    /// <param name="connection">Owned by the result, and closed if the handshake fails.</param>
    /// <param name="cancellationToken">Ends the handshake.</param>
    /// <exception cref="IOException">The handshake failed.</exception>
    public async ValueTask<SslStream> AcceptInsecureAsync(Stream connection, CancellationToken cancellationToken)
    {
        var options = ServerOptions(protocols: null, static _ => { }, verifiesClient: false);
        var tls = new SslStream(connection);
        await CompleteAsync(tls, tls.AuthenticateAsServerAsync(options, cancellationToken), static () => null);
        return tls;
    }

    /// <summary>Performs the client handshake.</summary>
    /// <param name="connection">Owned by the result, and closed if the handshake fails.</param>
    /// <param name="serverName">The name that the server's certificate must have, if names are verified.</param>
    /// <param name="cancellationToken">Ends the handshake.</param>
    /// <exception cref="IOException">The handshake failed, or the server's certificate is not accepted.</exception>
    public ValueTask<SslStream> ConnectAsync(Stream connection, string serverName, CancellationToken cancellationToken)
    {
        var client = new TlsClient
        {
            // As in Consul: without verify_outgoing a connection is encrypted, but the server is not authenticated.
            Trust = Settings.VerifiesOutgoing ? CACertificates : null,
            VerifiesHost = Settings.VerifiesServerName || _mesh.VerifiesServerName,
            Certificate = Certificate,
        };
        return ConnectAsync(connection, client.Options(serverName), cancellationToken);
    }

    /// <summary>
    /// Like <c>ConnectAsync</c>, but requires an ALPN protocol and always verifies the server's certificate and name.
    /// Needs <see cref="CACertificates"/>.
    /// </summary>
    public async ValueTask<SslStream> ConnectVerifiedAsync(
        Stream connection,
        string serverName,
        SslApplicationProtocol protocol,
        CancellationToken cancellationToken
    )
    {
        Invariant.Check(CACertificates is not null, "A server is verified with authorities.");
        var options = new TlsClient { Trust = CACertificates, Certificate = Certificate }.Options(serverName);
        options.ApplicationProtocols = [protocol];
        var tls = await ConnectAsync(connection, options, cancellationToken);
        if (tls.NegotiatedApplicationProtocol != protocol)
        {
            await tls.DisposeAsync();
            throw new IOException($"TLS handshake failed: the server does not offer the protocol {protocol}");
        }

        return tls;
    }

    private async ValueTask<SslStream> ConnectAsync(
        Stream connection,
        SslClientAuthenticationOptions options,
        CancellationToken cancellationToken
    )
    {
        options.EnabledSslProtocols = Settings.Versions;
        options.CipherSuitesPolicy = _suites;
        var tls = new SslStream(connection);
        await CompleteAsync(tls, tls.AuthenticateAsClientAsync(options, cancellationToken), static () => null);
        return tls;
    }

    /// <summary>Returns the server options for a library that performs the handshake itself.</summary>
    /// <param name="protocols">What the client may choose by ALPN; null leaves it to the library.</param>
    /// <param name="rejected">Called with the reason when a client's certificate is not accepted.</param>
    /// <exception cref="AuthenticationException">No certificate is configured.</exception>
    public SslServerAuthenticationOptions ServerOptions(
        IReadOnlyList<SslApplicationProtocol>? protocols,
        Action<string> rejected
    ) => ServerOptions(protocols, rejected, Settings.VerifiesIncoming);

    private SslServerAuthenticationOptions ServerOptions(
        IReadOnlyList<SslApplicationProtocol>? protocols,
        Action<string> rejected,
        bool verifiesClient,
        CertificateTrust? furtherTrust = null,
        Action? furtherTrustUsed = null
    )
    {
        var server = new TlsServer
        {
            Certificate = Certificate ?? throw new AuthenticationException("cert_file and key_file are not configured"),
            ClientTrust = verifiesClient ? CACertificates : null,
            FurtherTrust = furtherTrust,
            FurtherTrustUsed = furtherTrustUsed,
        };
        var options = server.Options(rejection => rejected(rejection.Details));
        options.ApplicationProtocols = protocols is null ? null : [.. protocols];
        options.EnabledSslProtocols = Settings.Versions;
        options.CipherSuitesPolicy = _suites;
        return options;
    }

    private static async ValueTask CompleteAsync(SslStream tls, Task handshake, Func<string?> fault)
    {
        try
        {
            await handshake;
        }
        catch (Exception failure)
        {
            await tls.DisposeAsync();
            if (failure is not AuthenticationException rejected)
            {
                throw;
            }

            var reason =
                fault()
                ?? (rejected.GetBaseException() as UntrustedPeerException)?.Details
                ?? TlsFailure.FindReason(rejected);
            throw new IOException($"TLS handshake failed: {reason}", rejected);
        }
    }

    /// <summary>
    /// Returns Consul's error if a verification setting lacks its files, or null. Verification always requires CA
    /// certificates.
    /// </summary>
    private static string? Validate(TlsProtocolSettings settings) =>
        settings switch
        {
            { VerifiesIncoming: true, HasCACertificates: false } =>
                "VerifyIncoming set, and no CA certificate provided!",
            { VerifiesIncoming: true, HasCertificate: false, AutoCertificate: AutoCertificateUse.Never } =>
                "VerifyIncoming set, and no Cert/Key pair provided!",
            { VerifiesOutgoing: true, HasCACertificates: false } =>
                "VerifyOutgoing set, and no CA certificate provided!",
            _ => null,
        };

    private static OwnCertificate? LoadCertificate(TlsProtocolSettings settings, TlsFiles files)
    {
        if (!settings.HasCertificate)
        {
            return null;
        }

        const string Doing = "Failed to load cert/key pair";
        try
        {
            return OwnCertificate.FromPem(
                files.GetText(settings.CertificateFile),
                files.GetText(settings.KeyFile),
                () => LoadCACertificates(settings, files, skipped: [])
            );
        }
        catch (CryptographicException wrong)
        {
            throw new TlsFileException(
                $"{Doing}: {settings.CertificateFile} and {settings.KeyFile}: {wrong.Message}",
                wrong
            );
        }
        catch (TlsFileException missing)
        {
            throw new TlsFileException($"{Doing}: {missing.Message}", missing);
        }
    }

    private static CertificateTrust? LoadCACertificates(
        TlsProtocolSettings settings,
        TlsFiles files,
        List<string> skipped
    )
    {
        if (!settings.HasCACertificates)
        {
            return null;
        }

        var doing = settings.CAFile.Length > 0 ? "Error loading CA File" : "Error loading CA Path";
        try
        {
            var paths = settings.CAFile.Length > 0 ? [settings.CAFile] : files.ListFiles(settings.CADirectory);
            return CAFiles.LoadTrust(paths, files.GetText, skipped.Add);
        }
        catch (Exception wrong) when (wrong is CryptographicException or TlsFileException)
        {
            throw new TlsFileException($"{doing}: {wrong.Message}", wrong);
        }
    }

    private static CipherSuitesPolicy CreateCipherPolicy(IReadOnlyList<TlsCipherSuite> suites)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new TlsFileException(
                "tls_cipher_suites: Windows sets cipher suites for the whole machine; remove this key"
            );
        }

        return CipherSuites.CreatePolicy(suites);
    }

    private sealed class AcceptedStream(Stream connection) : SslStream(connection)
    {
        /// <summary>Set during the handshake if the CA files do not verify the client.</summary>
        public bool IsOfMesh { get; set; }
    }
}
