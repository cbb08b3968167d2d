using System.Net.Security;
using System.Security.Authentication;

namespace Praetor.Foundation.Network;

/// <summary>An agent's TLS settings for each protocol.</summary>
public sealed record TlsSettings
{
    /// <summary>Connections to the server port, in both directions.</summary>
    public required TlsProtocolSettings Rpc { get; init; }

    public required TlsProtocolSettings Https { get; init; }

    /// <summary>The port <c>grpc_tls</c>. gRPC between agents is part of <see cref="Rpc"/>.</summary>
    public TlsProtocolSettings Grpc { get; init; } = new();
}

/// <summary>The TLS files and options for one protocol. An empty path means "not set".</summary>
public sealed record TlsProtocolSettings
{
    /// <summary>A PEM file with the CA certificates for verifying the remote side.</summary>
    public string CAFile { get; init; } = "";

    /// <summary>A directory of CA files. It is ignored if <c>CAFile</c> is set.</summary>
    public string CADirectory { get; init; } = "";

    /// <summary>The PEM file of the agent's certificate, with the intermediate certificates after it.</summary>
    public string CertificateFile { get; init; } = "";

    /// <summary>The PEM file of the certificate's key.</summary>
    public string KeyFile { get; init; } = "";

    /// <summary>The enabled TLS versions.</summary>
    public SslProtocols Versions { get; init; } = SslProtocols.Tls12 | SslProtocols.Tls13;

#pragma warning disable SYSLIB0039, CA5397 // They are only named.
    /// <summary>The lowest enabled version, as the digit after <c>1.</c>.</summary>
    public char MinorVersionMin
    {
        get
        {
            if (Versions.HasFlag(SslProtocols.Tls))
            {
                return '0';
            }

            if (Versions.HasFlag(SslProtocols.Tls11))
            {
                return '1';
            }

            if (Versions.HasFlag(SslProtocols.Tls12))
            {
                return '2';
            }

            return '3';
        }
    }
#pragma warning restore SYSLIB0039, CA5397

    /// <summary>
    /// The cipher suites for TLS 1.2 and earlier. If empty, the library chooses. TLS 1.3 suites cannot be configured.
    /// </summary>
    public IReadOnlyList<TlsCipherSuite> CipherSuites { get; init; } = [];

    /// <summary>Whether clients must use TLS and have a trusted certificate.</summary>
    public bool VerifiesIncoming { get; init; }

    /// <summary>
    /// Whether connections that the agent opens must use TLS, and the server's certificate be trusted.
    /// </summary>
    public bool VerifiesOutgoing { get; init; }

    /// <summary>Whether a server's certificate must have the name that all servers of its datacenter share.</summary>
    public bool VerifiesServerName { get; init; }

    /// <summary>When a client agent presents the certificate that the servers have issued to it.</summary>
    public AutoCertificateUse AutoCertificate { get; init; }

    /// <summary>Whether peers' certificates can be verified.</summary>
    public bool HasCACertificates => CAFile.Length > 0 || CADirectory.Length > 0;

    /// <summary>Whether a certificate file is configured. Without one, a server accepts no TLS connections.</summary>
    public bool HasCertificate => CertificateFile.Length > 0 && KeyFile.Length > 0;
}

/// <summary>Whether a protocol uses the certificate of <c>auto_encrypt</c> or <c>auto_config</c>.</summary>
public enum AutoCertificateUse
{
    Never,

    /// <summary>Use it only if no certificate file is configured.</summary>
    WithoutFile,

    /// <summary>Use it instead of the certificate file as soon as it has been issued.</summary>
    Always,
}
