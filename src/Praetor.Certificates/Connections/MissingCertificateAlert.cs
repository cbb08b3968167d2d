using System.Net.Security;
using System.Reflection;
using System.Runtime.InteropServices;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Makes OpenSSL reject a client without a certificate with the alert <c>certificate required</c>.
/// <see cref="SslStream"/> invokes its callback only after the handshake, when it can send no alert on Linux, so such a
/// client would see the connection close without a reason.
/// </summary>
/// <remarks>
/// .NET has no option for this, so the flag is set on its private handle. Security does not depend on the flag, because
/// <see cref="TlsServer"/> also rejects the client after the handshake.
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
        // The handle is valid only for the OpenSSL version that .NET has loaded, so check that this code calls the same
        // version.
        if (
            OperatingSystem.IsLinux()
            && System.Security.Cryptography.SafeEvpPKeyHandle.OpenSslVersion >> 28 == 3
            && Handle?.GetValue(server) is SafeHandle { IsInvalid: false } ssl
        )
        {
            // A null callback keeps .NET's callback.
            SetVerify(ssl, CertificateRequired, callback: 0);
        }
    }

    [LibraryImport(Library, EntryPoint = "SSL_set_verify")]
    private static partial void SetVerify(SafeHandle ssl, int mode, nint callback);
}
