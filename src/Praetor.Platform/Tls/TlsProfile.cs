using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Praetor.Foundation.Network;

namespace Praetor.Platform.Tls;

/// <summary>The loaded certificates and the rules for the TLS connections of one protocol. Immutable; from any thread.</summary>
public sealed class TlsProfile
{
    private static readonly TlsCipherSuite[] NewestSuites =
    [
        TlsCipherSuite.TLS_AES_128_GCM_SHA256,
        TlsCipherSuite.TLS_AES_256_GCM_SHA384,
        TlsCipherSuite.TLS_CHACHA20_POLY1305_SHA256,
    ];

    private readonly PeerTrust? _trust;
    private readonly CipherSuitesPolicy? _suites;

    /// <exception cref="TlsFileException">A file is missing or wrong, or one is needed that is not configured.</exception>
    internal TlsProfile(TlsProtocolSettings settings, TlsFiles files)
    {
        if (FaultOf(settings) is { } fault)
        {
            throw new TlsFileException(fault);
        }

        Settings = settings;
        Certificate = CertificateOf(settings, files);
        Authorities = AuthoritiesOf(settings, files);
        _trust = Authorities is null ? null : new PeerTrust(Authorities);
        _suites = settings.CipherSuites.Count > 0 ? PolicyOf(settings.CipherSuites) : null;
    }

    /// <summary>The rules.</summary>
    public TlsProtocolSettings Settings { get; }

    /// <summary>The certificate that peers see, with its key; null for none.</summary>
    public SslStreamCertificateContext? Certificate { get; }

    /// <summary>When the certificate expires; null for none.</summary>
    public DateTimeOffset? ValidUntil => Certificate?.TargetCertificate.NotAfter;

    /// <summary>The authorities that peers' certificates must be signed by; null if none are configured.</summary>
    public X509Certificate2Collection? Authorities { get; }

    /// <summary>Does the server's side of a handshake.</summary>
    /// <param name="connection">Owned by the result, and closed if the handshake fails.</param>
    /// <param name="protocols">What the client may choose by ALPN; a client that asks for none is accepted too.</param>
    /// <param name="cancellationToken">Ends the handshake.</param>
    /// <exception cref="IOException">The handshake failed, or the client has no trusted certificate although it must.</exception>
    public async ValueTask<SslStream> AcceptAsync(
        Stream connection,
        IReadOnlyList<SslApplicationProtocol> protocols,
        CancellationToken cancellationToken
    )
    {
        string? fault = null;
        var options = ServerOptions(protocols, reason => fault = reason);
        var tls = new SslStream(connection);
        await CompleteAsync(tls, tls.AuthenticateAsServerAsync(options, cancellationToken), () => fault);
        return tls;
    }

    /// <summary>Does the server's side of a handshake with a client whose certificate is not asked for, whatever the rules say.</summary>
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

    /// <summary>Does the client's side of a handshake.</summary>
    /// <param name="connection">Owned by the result, and closed if the handshake fails.</param>
    /// <param name="serverName">The name that the server's certificate must have, if names are verified.</param>
    /// <param name="cancellationToken">Ends the handshake.</param>
    /// <exception cref="IOException">The handshake failed, or the server's certificate is not accepted.</exception>
    public async ValueTask<SslStream> ConnectAsync(
        Stream connection,
        string serverName,
        CancellationToken cancellationToken
    )
    {
        string? fault = null;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = serverName,
            EnabledSslProtocols = Settings.Versions,
            CipherSuitesPolicy = _suites,
            ClientCertificateContext = Certificate,
            CertificateChainPolicy = _trust?.PolicyFor(isServer: true),
            RemoteCertificateValidationCallback = (_, certificate, chain, errors) =>
            {
                fault = FaultOfServer(certificate, chain, errors, serverName);
                return fault is null;
            },
        };
        var tls = new SslStream(connection);
        await CompleteAsync(tls, tls.AuthenticateAsClientAsync(options, cancellationToken), () => fault);
        return tls;
    }

    /// <summary>The server's side of a handshake, for a library that does it itself.</summary>
    /// <param name="protocols">What the client may choose by ALPN; null leaves it to the library.</param>
    /// <param name="refused">Called with the reason when a client's certificate is not accepted.</param>
    /// <exception cref="AuthenticationException">There is no certificate to show.</exception>
    public SslServerAuthenticationOptions ServerOptions(
        IReadOnlyList<SslApplicationProtocol>? protocols,
        Action<string> refused
    ) => ServerOptions(protocols, refused, Settings.VerifiesIncoming);

    /// <summary>Whether the peer of a connection has a certificate for a DNS name.</summary>
    public static bool HasName(SslStream connection, string name) =>
        connection.RemoteCertificate is X509Certificate2 certificate
        && certificate.MatchesHostname(name, allowWildcards: true, allowCommonName: false);

    private SslServerAuthenticationOptions ServerOptions(
        IReadOnlyList<SslApplicationProtocol>? protocols,
        Action<string> refused,
        bool verifiesClient
    ) =>
        new()
        {
            ServerCertificateContext =
                Certificate ?? throw new AuthenticationException("cert_file and key_file are not configured"),
            ApplicationProtocols = protocols is null ? null : [.. protocols],
            EnabledSslProtocols = Settings.Versions,
            CipherSuitesPolicy = _suites,
            ClientCertificateRequired = verifiesClient,
            CertificateChainPolicy = _trust?.PolicyFor(isServer: false),
            RemoteCertificateValidationCallback = (_, _, chain, errors) =>
            {
                var fault = verifiesClient ? _trust?.FaultOf(chain, errors) : null;
                if (fault is not null)
                {
                    refused(fault);
                }

                return fault is null;
            },
        };

    private string? FaultOfServer(X509Certificate? presented, X509Chain? chain, SslPolicyErrors errors, string name)
    {
        // As in Consul: without verify_outgoing a connection is encrypted, but the server is not authenticated.
        if (!Settings.VerifiesOutgoing)
        {
            return null;
        }

        if (_trust?.FaultOf(chain, errors) is { } fault)
        {
            return fault;
        }

        return
            !Settings.VerifiesServerName
            || (
                presented is X509Certificate2 certificate
                && certificate.MatchesHostname(name, allowWildcards: true, allowCommonName: false)
            )
            ? null
            : $"the server's certificate is not valid for {name}: subject={presented?.Subject}";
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
            if (failure is not AuthenticationException refused)
            {
                throw;
            }

            throw new IOException($"TLS handshake failed: {fault() ?? refused.GetBaseException().Message}", refused);
        }
    }

    /// <summary>Which files are missing for what is to be verified, in Consul's words.</summary>
    private static string? FaultOf(TlsProtocolSettings settings) =>
        settings switch
        {
            { VerifiesIncoming: true, HasAuthorities: false } => "VerifyIncoming set, and no CA certificate provided!",
            { VerifiesIncoming: true, HasCertificate: false } => "VerifyIncoming set, and no Cert/Key pair provided!",
            { VerifiesOutgoing: true, HasAuthorities: false } => "VerifyOutgoing set, and no CA certificate provided!",
            _ => null,
        };

    private static SslStreamCertificateContext? CertificateOf(TlsProtocolSettings settings, TlsFiles files)
    {
        if (settings.CertificateFile.Length == 0 && settings.KeyFile.Length == 0)
        {
            return null;
        }

        const string Doing = "Failed to load cert/key pair";
        if (settings.CertificateFile.Length == 0 || settings.KeyFile.Length == 0)
        {
            throw new TlsFileException($"{Doing}: cert_file and key_file must be set together");
        }

        try
        {
            var text = files.TextOf(settings.CertificateFile);
            var certificate = TlsKeyPair.FromPem(text, files.TextOf(settings.KeyFile));
            var all = new X509Certificate2Collection();
            all.ImportFromPem(text);
            return SslStreamCertificateContext.Create(certificate, all, offline: true);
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

    private static X509Certificate2Collection? AuthoritiesOf(TlsProtocolSettings settings, TlsFiles files)
    {
        if (!settings.HasAuthorities)
        {
            return null;
        }

        var doing = settings.AuthorityFile.Length > 0 ? "Error loading CA File" : "Error loading CA Path";
        var authorities = new X509Certificate2Collection();
        try
        {
            var paths =
                settings.AuthorityFile.Length > 0 ? [settings.AuthorityFile] : files.FilesOf(settings.AuthorityFolder);
            foreach (var path in paths)
            {
                var before = authorities.Count;
                authorities.ImportFromPem(files.TextOf(path));
                if (authorities.Count == before)
                {
                    throw new TlsFileException($"no certificate in PEM form in {path}");
                }
            }
        }
        catch (Exception wrong) when (wrong is CryptographicException or TlsFileException)
        {
            throw new TlsFileException($"{doing}: {wrong.Message}", wrong);
        }

        return authorities.Count > 0 ? authorities : throw new TlsFileException($"{doing}: the folder is empty");
    }

    // OpenSSL takes one list for all versions, and a list without suites of TLS 1.3 would turn that version off.
    private static CipherSuitesPolicy PolicyOf(IReadOnlyList<TlsCipherSuite> suites)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new TlsFileException(
                "tls_cipher_suites: Windows sets cipher suites for the whole machine; remove this key"
            );
        }

        return new CipherSuitesPolicy([.. NewestSuites, .. suites]);
    }
}
