using System.Net.Security;
using System.Security.Authentication;

namespace Praetor.Foundation.Network;

/// <summary>TLS of an agent, by what it secures.</summary>
public sealed record TlsSettings
{
    /// <summary>Connections to the server port, in both directions.</summary>
    public required TlsProtocolSettings Rpc { get; init; }

    public required TlsProtocolSettings Https { get; init; }

    /// <summary>The port <c>grpc_tls</c>. gRPC between agents is part of <see cref="Rpc"/>.</summary>
    public TlsProtocolSettings Grpc { get; init; } = new();
}

/// <summary>Files and rules for the TLS connections of one protocol. Empty paths stand for none.</summary>
public sealed record TlsProtocolSettings
{
    /// <summary>A PEM file of authorities that peers' certificates must be signed by.</summary>
    public string CAFile { get; init; } = "";

    /// <summary>A folder of such files; has no effect beside a file.</summary>
    public string CADirectory { get; init; } = "";

    /// <summary>The PEM file of the agent's certificate, with the intermediate certificates after it.</summary>
    public string CertificateFile { get; init; } = "";

    /// <summary>The PEM file of the certificate's key.</summary>
    public string KeyFile { get; init; } = "";

    /// <summary>The versions that are spoken.</summary>
    public SslProtocols Versions { get; init; } = SslProtocols.Tls12 | SslProtocols.Tls13;

#pragma warning disable SYSLIB0039, CA5397 // They are only named.
    /// <summary>The lowest of them, as the digit after <c>1.</c>.</summary>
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
    /// The suites that are used up to TLS 1.2; empty for the library's choice. Those of TLS 1.3 cannot be chosen.
    /// </summary>
    public IReadOnlyList<TlsCipherSuite> CipherSuites { get; init; } = [];

    /// <summary>Whether clients must use TLS and have a trusted certificate.</summary>
    public bool VerifiesIncoming { get; init; }

    /// <summary>
    /// Whether connections that the agent opens must use TLS, and the server's certificate be trusted.
    /// </summary>
    public bool VerifiesOutgoing { get; init; }

    /// <summary>Whether servers must have a certificate for the name of all servers of their datacenter.</summary>
    public bool VerifiesServerName { get; init; }

    /// <summary>When a client agent shows the certificate that it has from the servers.</summary>
    public AutoCertificateUse AutoCertificate { get; init; }

    /// <summary>Whether peers' certificates can be verified.</summary>
    public bool HasCACertificates => CAFile.Length > 0 || CADirectory.Length > 0;

    /// <summary>
    /// Whether a file has a certificate to show. A server accepts no connection with TLS without one.
    /// </summary>
    public bool HasCertificate => CertificateFile.Length > 0;
}

/// <summary>Whether a protocol uses the certificate of <c>auto_encrypt</c> or <c>auto_config</c>.</summary>
public enum AutoCertificateUse
{
    Never,

    /// <summary>Only if no file has a certificate.</summary>
    WithoutFile,

    /// <summary>Instead of that of a file, once there is one.</summary>
    Always,
}
