using Praetor.Configuration;
using Praetor.Platform.Files;

namespace Praetor.Composition;

/// <summary>
/// Applies <c>unix_sockets</c> to the sockets that the HTTP API and gRPC listen on, with and without TLS.
/// </summary>
internal static class UnixSockets
{
    /// <exception cref="IOException">The configured owner or mode cannot be set.</exception>
    public static void SetAccess(AddressesConfig addresses)
    {
        foreach (
            var path in addresses
                .Http.Concat(addresses.Https)
                .Concat(addresses.Grpc)
                .Concat(addresses.GrpcTls)
                .Select(static address => address.SocketPath)
                .OfType<string>()
        )
        {
            SocketFile.SetAccess(path, addresses.UnixSocketUser, addresses.UnixSocketGroup, addresses.UnixSocketMode);
        }
    }
}
