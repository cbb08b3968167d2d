using System.Security.Authentication;
using System.Text.RegularExpressions;

namespace Praetor.Certificates.Connections;

/// <summary>
/// Explains a failed TLS connection in one sentence. The framework's exceptions only refer to their inner ones.
/// </summary>
public static partial class TlsFailure
{
    /// <summary>Go's error text for a peer that does not speak TLS.</summary>
    public const string NotTls = "tls: first record does not look like a TLS handshake";

    /// <summary>Returns the reason, in Go's words if possible. Null if the failure is not a TLS error.</summary>
    public static string? FindReason(Exception failure)
    {
        var innermost = failure.GetBaseException();
        if (innermost is UntrustedPeerException)
        {
            return innermost.Message;
        }

        if (Alert().Match(innermost.Message) is { Success: true } alert)
        {
            return $"remote error: tls: {alert.Groups[1].Value}";
        }

        for (var cause = failure; cause is not null; cause = cause.InnerException)
        {
            if (cause is AuthenticationException)
            {
                // Errors of the system's TLS library have an inner exception.
                return cause.InnerException is null ? NotTls : $"tls: {innermost.Message}";
            }
        }

        return null;
    }

    // OpenSSL's text for an alert that the peer has sent.
    [GeneratedRegex(@"SSL routines:.*:\S+ alert ([a-z ]+)$")]
    private static partial Regex Alert();
}
