using System.Net;
using System.Net.Sockets;
using Envoy.Service.Discovery.V3;
using Grpc.Core;
using Grpc.Net.Client;

namespace Praetor.XdsReplay;

/// <summary>One stream of incremental xDS, on a connection of its own.</summary>
public sealed class XdsCall : IDisposable
{
    private readonly GrpcChannel _channel;
    private readonly AsyncDuplexStreamingCall<DeltaDiscoveryRequest, DeltaDiscoveryResponse> _call;

    /// <param name="channel">Is disposed with it.</param>
    /// <param name="token">Null sends no header.</param>
    public XdsCall(GrpcChannel channel, string? token)
    {
        _channel = channel;
        _call = new AggregatedDiscoveryService.AggregatedDiscoveryServiceClient(channel).DeltaAggregatedResources(
            token is null ? null : new Metadata { { "x-consul-token", token } }
        );
    }

    /// <summary>How the stream has ended; null until <see cref="ReadAsync"/> has seen that.</summary>
    public Status? End { get; private set; }

    /// <summary>A channel to an agent's port without TLS.</summary>
    /// <param name="agent">Is called.</param>
    /// <param name="from">The local address; null for the system's choice.</param>
    public static GrpcChannel ChannelTo(RunningAgent agent, IPAddress? from = null) =>
        GrpcChannel.ForAddress(
            $"http://{agent.Host}:{agent.GetPort("grpc")}",
            new GrpcChannelOptions
            {
                DisposeHttpClient = true,
                MaxReceiveMessageSize = null,
                HttpHandler = new SocketsHttpHandler
                {
                    ConnectCallback = async (context, cancellationToken) =>
                    {
                        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
                        {
                            NoDelay = true,
                        };
                        socket.Bind(new IPEndPoint(from ?? IPAddress.Any, 0));
                        await socket.ConnectAsync(context.DnsEndPoint, cancellationToken);
                        return new NetworkStream(socket, ownsSocket: true);
                    },
                },
            }
        );

    /// <summary>Sends a request, unless the stream has ended; <see cref="ReadAsync"/> then reports that.</summary>
    public async Task SendAsync(DeltaDiscoveryRequest request)
    {
        try
        {
            await _call.RequestStream.WriteAsync(request);
        }
        catch (RpcException)
        {
            // As the summary says.
        }
    }

    public Task CloseSendAsync() => _call.RequestStream.CompleteAsync();

    /// <summary>The next response; null at the end of the stream.</summary>
    public async Task<DeltaDiscoveryResponse?> ReadAsync()
    {
        try
        {
            if (await _call.ResponseStream.MoveNext())
            {
                return _call.ResponseStream.Current;
            }

            End = Status.DefaultSuccess;
        }
        catch (RpcException ended)
        {
            End = ended.Status;
        }

        return null;
    }

    public void Dispose()
    {
        _call.Dispose();
        _channel.Dispose();
    }
}
