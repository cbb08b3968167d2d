using System.Net.Sockets;

namespace Praetor.Sockets;

/// <summary>Go's texts for socket errors, which Consul's users search for.</summary>
public static class SocketErrors
{
    /// <summary>Returns the reason in lower case, for example <c>connection refused</c>.</summary>
    public static string Describe(SocketException failure) =>
        failure.SocketErrorCode switch
        {
            SocketError.ConnectionRefused => "connection refused",
            SocketError.ConnectionReset => "connection reset by peer",
            SocketError.Shutdown => "broken pipe",
            SocketError.NetworkUnreachable => "network is unreachable",
            SocketError.HostUnreachable => "no route to host",
            SocketError.TimedOut => "connection timed out",
            SocketError.AddressAlreadyInUse => "address already in use",
            SocketError.AddressNotAvailable => "cannot assign requested address",
            SocketError.AccessDenied => "permission denied",
            _ => failure.Message.ToLowerInvariant(),
        };
}
