using System.Net.Sockets;
using Praetor.Certificates.Connections;
using Praetor.RestClient.Connecting;
using Praetor.Sockets;

namespace Praetor.Probes;

/// <summary>Finds the reason of a failed connection, as one sentence for a check's output.</summary>
internal static class Reasons
{
    /// <summary>
    /// Describes a network or TLS exception, with Go's error text if that is known. It looks at the inner exceptions,
    /// because .NET's outer exceptions only refer to them.
    /// </summary>
    public static string Describe(Exception failure)
    {
        for (var cause = failure; cause is not null; cause = cause.InnerException)
        {
            switch (cause)
            {
                case DialException or TlsException:
                    return cause.Message;
                case HttpIOException { HttpRequestError: HttpRequestError.ResponseEnded } or EndOfStreamException:
                    return "EOF";
                case SocketException rejected:
                    return SocketErrors.Describe(rejected);
            }
        }

        return TlsFailure.FindReason(failure) ?? failure.GetBaseException().Message;
    }
}
