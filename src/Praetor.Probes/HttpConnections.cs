using System.Net.Security;
using System.Net.Sockets;
using System.Text;
using Praetor.Certificates.Connections;
using Praetor.Model.Services;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes;

/// <summary>
/// Makes the connections of checks that use HTTP. The HTTP client's own connections would verify the certificate for
/// the name in the <c>Host</c> header, and have no option for another one.
/// </summary>
internal static class HttpConnections
{
    /// <summary>A handler whose connections follow a check's definition.</summary>
    /// <param name="type">The check.</param>
    /// <param name="agent">The agent's own TLS, if checks use it.</param>
    /// <param name="protocol">The ALPN protocol for TLS connections. Null for HTTP/1.1.</param>
    /// <param name="filter">Applies to every connection, including those of redirects.</param>
    public static SocketsHttpHandler Handler(
        CheckType type,
        AgentTls? agent,
        SslApplicationProtocol? protocol,
        AddressFilter? filter = null
    )
    {
        var handler = TlsClient.Default.Handler();
        // A proxy could respond instead of the service.
        handler.UseProxy = false;
        // Send UTF-8 header values, as Go does. By default, .NET rejects anything but ASCII.
        handler.RequestHeaderEncodingSelector = static (_, _) => Encoding.UTF8;
        handler.ConnectCallback = (context, cancellationToken) =>
            ConnectAsync(type, agent, protocol, filter, context, cancellationToken);
        return handler;
    }

    private static async ValueTask<Stream> ConnectAsync(
        CheckType type,
        AgentTls? agent,
        SslApplicationProtocol? protocol,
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
            ? await Tls.ConnectAsync(connection, type, agent, target.Host, protocol, cancellationToken)
            : connection;
    }
}
