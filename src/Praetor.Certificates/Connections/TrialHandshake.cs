using System.Net.Security;
using System.Security.Authentication;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Asks OpenSSL whether it will present a certificate chain. OpenSSL applies the host's security level only during a
/// handshake, so this class runs the first round of one in memory.
/// </summary>
internal static class TrialHandshake
{
    /// <summary>Returns OpenSSL's reason for rejecting the chain, or null. Always null on other systems.</summary>
    public static string? Validate(SslStreamCertificateContext context)
    {
        if (!OperatingSystem.IsLinux())
        {
            return null;
        }

        using var wire = new MemoryStream();
        var client = new TlsClient { Trust = null }.Options(host: "");
        var server = new SslServerAuthenticationOptions { ServerCertificateContext = context, AllowTlsResume = false };
        return Run(wire, tls => tls.AuthenticateAsClient(client)) ?? Run(wire, tls => tls.AuthenticateAsServer(server));
    }

    /// <summary>Lets one side read what the stream contains, and append its own messages.</summary>
    private static string? Run(MemoryStream wire, Action<SslStream> authenticate)
    {
        wire.Position = 0;
        using var tls = new SslStream(wire, leaveInnerStreamOpen: true);
        try
        {
            authenticate(tls);
        }
        catch (AuthenticationException rejected)
        {
            return rejected.GetBaseException().Message;
        }
        catch (IOException)
        {
            // This side has sent its messages, and has found the end of the stream instead of a reply.
        }

        return null;
    }
}
