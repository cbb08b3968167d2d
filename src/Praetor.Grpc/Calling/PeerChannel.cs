using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using Grpc.Core;
using Grpc.Net.Client;
using Praetor.Certificates.Connections;
using Praetor.Certificates.Trust;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.ServerCalls;
using Praetor.Sockets;

namespace Praetor.Grpc.Calling;

/// <summary>
/// A connection to a cluster peer's server, which the first call opens. It presents no client certificate, because the
/// peering's secrets authenticate the dialer.
/// </summary>
internal sealed class PeerChannel : IDisposable
{
    // The same timeout as for connections between servers.
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(10);

    private readonly PeerTarget _target;
    private readonly TimeProvider _time;
    private readonly GrpcChannel _channel;

    public PeerChannel(PeerTarget target, TimeProvider time)
    {
        (_target, _time) = (target, time);
#pragma warning disable RS0030 // This handler does no handshake: its address is http, and SecureAsync adds TLS.
        var connections = new SocketsHttpHandler
        {
            UseProxy = false,
            UseCookies = false,
            AllowAutoRedirect = false,
            ActivityHeadersPropagator = null,
            // Consul's times.
            KeepAlivePingDelay = TimeSpan.FromSeconds(30),
            KeepAlivePingTimeout = TimeSpan.FromSeconds(10),
            ConnectCallback = (_, cancellationToken) => DialAsync(cancellationToken),
        };
#pragma warning restore RS0030
        var host = Uri.CheckHostName(target.ServerName) == UriHostNameType.Dns ? target.ServerName : "peer";
        _channel = GrpcChannel.ForAddress(
            Uri.TryCreate($"http://{host}", UriKind.Absolute, out var address) ? address : new Uri("http://peer"),
            new GrpcChannelOptions
            {
                // Passing an HttpClient instead of a handler disables the library's own sockets and load balancing.
                HttpClient = new HttpClient(connections) { Timeout = Timeout.InfiniteTimeSpan },
                DisposeHttpClient = true,
                MaxReceiveMessageSize = SizeLimits.Peers.MessageBytes,
                CompressionProviders = [],
            }
        );
    }

    public CallInvoker Invoker => _channel.CreateCallInvoker();

    public Protos.PeerStreamService.PeerStreamServiceClient Client => new(_channel);

    public void Dispose() => _channel.Dispose();

    /// <exception cref="IOException">With the address and the reason.</exception>
    private async ValueTask<Stream> DialAsync(CancellationToken cancellationToken)
    {
        using var slow = new ResettableTimeout(ConnectTimeout, _time, cancellationToken);
        Socket? socket = null;
        try
        {
            if (!HostPort.TrySplit(_target.Address, out var host, out var port))
            {
                throw new IOException("invalid address");
            }

            socket = await Dialer.Streams.ConnectAsync(host, port, slow.Token);
            return await SecureAsync(socket, slow.Token);
        }
        catch (Exception failed)
            when (failed
                    is IOException
                        or SocketException
                        or AuthenticationException
                        or ArgumentException
                        or OperationCanceledException
            )
        {
            socket?.Dispose();
            cancellationToken.ThrowIfCancellationRequested();
            var reason = failed switch
            {
                OperationCanceledException => "i/o timeout",
                _ when failed.GetBaseException() is UntrustedPeerException untrusted => untrusted.Details,
                _ => TlsFailure.FindReason(failed) ?? failed.Message,
            };
            throw new IOException($"dial tcp {_target.Address}: {reason}");
        }
    }

    private async ValueTask<Stream> SecureAsync(Socket socket, CancellationToken cancellationToken)
    {
        var plain = new NetworkStream(socket, ownsSocket: true);
        if (_target.Roots.Count == 0)
        {
            return plain;
        }

        var trust =
            CertificateTrust.FromPem(string.Join('\n', _target.Roots))
            ?? throw new IOException("the peer has no valid root certificate");
        var options = new TlsClient { Trust = trust }.Options(_target.ServerName);
        options.ApplicationProtocols = [SslApplicationProtocol.Http2];
        var secured = new SslStream(plain);
        try
        {
            await secured.AuthenticateAsClientAsync(options, cancellationToken);
            return secured;
        }
        catch
        {
            await secured.DisposeAsync();
            throw;
        }
    }
}
