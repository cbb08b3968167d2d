using System.Net.Security;
using System.Reflection;
using System.Runtime.InteropServices;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Makes OpenSSL answer a client without a certificate with the alert <c>certificate required</c>.
/// <see cref="SslStream"/> asks its callback only after the handshake, when it can send no alert on Linux, so such a
/// client would see the connection end without a reason.
/// </summary>
/// <remarks>
/// The framework has no option for it, so this sets the flag on its private handle. It decides no trust: where it has
/// no effect, <see cref="TlsServer"/> refuses the client after the handshake.
/// </remarks>
public static partial class MissingCertificateAlert
{
    private const string Library = "libssl.so.3";

    // SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT, see SSL_set_verify(3).
    private const int CertificateRequired = 0x01 | 0x02;

    private static readonly FieldInfo? Handle = typeof(SslStream).GetField(
        "_securityContext",
        BindingFlags.Instance | BindingFlags.NonPublic
    );

    /// <summary>Sets the flag for one connection of a server that asks for certificates.</summary>
    /// <param name="server">Its handshake has read the client's first message and not yet the second.</param>
    public static void Enable(SslStream server)
    {
        // The handle belongs to the library that the framework has loaded, which must be the one that is called here.
        if (
            OperatingSystem.IsLinux()
            && System.Security.Cryptography.SafeEvpPKeyHandle.OpenSslVersion >> 28 == 3
            && Handle?.GetValue(server) is SafeHandle { IsInvalid: false } ssl
        )
        {
            // Without a callback, that of the framework stays.
            SetVerify(ssl, CertificateRequired, callback: 0);
        }
    }

    [LibraryImport(Library, EntryPoint = "SSL_set_verify")]
    private static partial void SetVerify(SafeHandle ssl, int mode, nint callback);
}
