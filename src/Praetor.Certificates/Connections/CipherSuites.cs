using System.Net.Security;
using System.Runtime.Versioning;
using static System.Net.Security.TlsCipherSuite;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Creates every list of cipher suites. A list overrides the host's OpenSSL configuration, so a connection has one only
/// if the operator has configured it, or if the connection belongs to a health check.
/// </summary>
public static class CipherSuites
{
    /// <summary>
    /// The default suites of .NET, followed by the others that Consul's checks offer. Some have no forward secrecy, so
    /// no other connection may use this list. Null on Windows and macOS, where the system chooses the suites.
    /// </summary>
    public static CipherSuitesPolicy? ForHealthChecks { get; } =
        OperatingSystem.IsLinux()
            ? CreatePolicy([
                TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384,
                TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,
                TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
                TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
                TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384,
                TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256,
                TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA384,
                TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256,
                TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256,
                TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
                TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA,
                TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA,
                TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA,
                TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA,
                TLS_RSA_WITH_AES_128_GCM_SHA256,
                TLS_RSA_WITH_AES_256_GCM_SHA384,
                TLS_RSA_WITH_AES_128_CBC_SHA,
                TLS_RSA_WITH_AES_256_CBC_SHA,
            ])
            : null;

    /// <summary>
    /// Allows these suites for TLS 1.2. It adds the suites of TLS 1.3, because a list without them turns that version
    /// off.
    /// </summary>
    [UnsupportedOSPlatform("windows")]
    public static CipherSuitesPolicy CreatePolicy(IEnumerable<TlsCipherSuite> suites) =>
        new([TLS_AES_128_GCM_SHA256, TLS_AES_256_GCM_SHA384, TLS_CHACHA20_POLY1305_SHA256, .. suites]);
}
