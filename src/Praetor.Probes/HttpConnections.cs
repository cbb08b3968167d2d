using System.Net.Security;
using System.Net.Sockets;
using Praetor.Model.Services;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes;

/// <summary>
/// Makes the connections of checks that use HTTP. The HTTP client's own connections would verify the certificate for
/// the name in the <c>Host</c> header, and have no option for another one.
/// </summary>
internal static class HttpConnections
{
    /// <summary>Makes a handler connect as a check's definition says.</summary>
    /// <param name="handler">Has sent no request yet.</param>
    /// <param name="type">The check.</param>
    /// <param name="agent">The agent's own TLS, if checks use it.</param>
    /// <param name="protocols">The ALPN protocols for TLS connections.</param>
    /// <param name="filter">Applies to every connection, including those of redirects.</param>
    public static void Configure(
        SocketsHttpHandler handler,
        CheckType type,
        AgentTls? agent,
        List<SslApplicationProtocol> protocols,
        AddressFilter? filter = null
    )
    {
        // A proxy could respond instead of the service.
        handler.UseProxy = false;
        handler.ConnectCallback = (context, cancellationToken) =>
        {
            var needsHttp1 = context.InitialRequestMessage.Version.Major < 2;
            return ConnectAsync(
                type,
                agent,
                needsHttp1 ? [SslApplicationProtocol.Http11] : protocols,
                filter,
                context,
                cancellationToken
            );
        };
    }

    private static async ValueTask<Stream> ConnectAsync(
        CheckType type,
        AgentTls? agent,
        List<SslApplicationProtocol> protocols,
        AddressFilter? filter,
        SocketsHttpConnectionContext context,
        CancellationToken cancellationToken
    )
    {
        // The HTTP client gives IPv6 addresses in brackets.
        var target = new Target(context.DnsEndPoint.Host.Trim('[', ']'), context.DnsEndPoint.Port);
        Stream connection;
        try
        {
            connection = new NetworkStream(await target.ConnectAsync(filter, cancellationToken), ownsSocket: true);
        }
        catch (SocketException failure)
        {
            throw new DialException(target.Describe("tcp", failure), failure);
        }

        // The HTTP client uses an SslStream as it is, without another handshake.
        return context.InitialRequestMessage.RequestUri?.Scheme == Uri.UriSchemeHttps
            ? await Tls.ConnectAsync(connection, type, agent, target.Host, protocols, cancellationToken)
            : connection;
    }
}
