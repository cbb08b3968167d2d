using System.Net;
using System.Net.Security;
using Envoy.Config.Core.V3;
using Envoy.Service.Discovery.V3;
using Google.Protobuf.WellKnownTypes;
using Grpc.Core;
using Grpc.Net.Client;
using Praetor.Certificates.Connections;
using Praetor.Model;
using Praetor.Model.Proxies;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Streams;
using Praetor.Sockets;

namespace Praetor.Proxy.Sources;

/// <summary>
/// Gets the configuration as Envoy does, by incremental xDS from the gRPC port of an agent of Praetor or Consul.
/// </summary>
public sealed class XdsSource(string id, string service) : ProxySource(id, service)
{
    // With this text, Praetor and Consul close the stream if they cannot apply the extension although it is required.
    private const string AuthorizationFailure = "failed to patch xDS resources in the \"builtin/ext-authz\" extension";

    // A transparent proxy gets a cluster for each service of the mesh in one message. Each cluster repeats the leaf
    // certificate and the CA roots.
    private const int MessageLengthMax = 256 << 20;

    // Consul closes a connection that pings more often than every 15 s.
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(10);

    /// <summary>The gRPC port, or a Unix socket.</summary>
    public required EndPoint Agent { get; init; }

    /// <summary>Null for a port without TLS.</summary>
    public required TlsClient? Tls { get; init; }

    /// <summary>The name that the agent's certificate must have; empty for the IP address of the port.</summary>
    public string ServerName { get; init; } = "";

    /// <summary>The secret of a token with <c>service:write</c> for the proxy; empty for none.</summary>
    public required string Token { get; init; }

    /// <summary>The catalog node of the proxy; empty if the proxy is registered with the agent.</summary>
    public string Node { get; init; } = "";

    private string AgentName => Agent is DnsEndPoint named ? $"{named.Host}:{named.Port}" : $"{Agent}";

    internal override CallCounts Calls { get; } = new();

    internal override async Task RunAsync(
        ProxyTables tables,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        for (var failures = 1; ; failures++)
        {
            var began = time.GetTimestamp();
            var reason = await StreamAsync(tables, log, time, stopping);
            stopping.ThrowIfCancellationRequested();
            var consequence = "keeps using its last configuration";
            if (reason.Contains(AuthorizationFailure, StringComparison.Ordinal))
            {
                // The last listeners would neither ask the authorization service nor get newer intentions.
                var listeners = tables.Held.Keys.Where(static it => it.Type == TypeUrls.Listeners);
                tables.Apply(TypeUrls.Listeners, [], [.. listeners.Select(static it => it.Name)]);
                consequence = "has closed its listeners";
            }

            log.Failed("source", $"cannot get configuration from {AgentName}, so the proxy {consequence}: {reason}");
            failures = time.GetElapsedTime(began) > ResponseTimeMax ? 1 : failures;
            await Task.Delay(Retries.After(failures), time, stopping);
        }
    }

    /// <summary>Runs one stream on a connection of its own, and returns why it has ended.</summary>
    private async Task<string> StreamAsync(
        ProxyTables tables,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        using var channel = NewChannel();
        var headers = Token.Length > 0 ? new Grpc.Core.Metadata { { "x-consul-token", Token } } : [];
        using var call = new AggregatedDiscoveryService.AggregatedDiscoveryServiceClient(
            channel
        ).DeltaAggregatedResources(headers, cancellationToken: stopping);
        try
        {
            await ExchangeAsync(call, new DeltaClientSession(tables), log, time, stopping);
            return "the agent closed the stream";
        }
        catch (RpcException ended)
        {
            return ended.Status.DebugException is { } cause
                ? TlsFailure.FindReason(cause) ?? cause.GetBaseException().Message
                : $"{ended.StatusCode}: {ended.Status.Detail}";
        }
    }

    private async Task ExchangeAsync(
        AsyncDuplexStreamingCall<DeltaDiscoveryRequest, DeltaDiscoveryResponse> call,
        DeltaClientSession session,
        ProxyLog log,
        TimeProvider time,
        CancellationToken stopping
    )
    {
        using var turn = new SemaphoreSlim(1);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        Task? reporting = null;
        try
        {
            await SendAsync(call.RequestStream, turn, session.Begin(NodeMessage()));
            while (await call.ResponseStream.MoveNext(stopping))
            {
                var response = call.ResponseStream.Current;
                if (reporting is null)
                {
                    log.Configured(AgentName);
                    reporting =
                        response.ControlPlane?.Identifier == ProxyTraffic.ControlPlane
                            ? Calls.ReportAsync(
                                it => SendAsync(call.RequestStream, turn, [BuildRequest(it)]),
                                time,
                                ended.Token
                            )
                            : Task.CompletedTask;
                }

                await SendAsync(call.RequestStream, turn, session.Take(response));
            }
        }
        finally
        {
            ended.Cancel();
            await (reporting ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static DeltaDiscoveryRequest BuildRequest(ProxyTraffic traffic) =>
        new()
        {
            TypeUrl = ProxyTraffic.TypeUrl,
            Node = new()
            {
                Metadata = new() { Fields = { [ProxyTraffic.TypeUrl] = Value.ForString(traffic.ToText()) } },
            },
        };

    /// <summary>
    /// Serializes the writes, because a gRPC stream allows only one at a time. Pending writes finish when the call
    /// ends.
    /// </summary>
    private static async Task SendAsync(
        IClientStreamWriter<DeltaDiscoveryRequest> stream,
        SemaphoreSlim turn,
        List<DeltaDiscoveryRequest> requests
    )
    {
        await turn.WaitAsync();
        try
        {
            foreach (var request in requests)
            {
                await stream.WriteAsync(request);
            }
        }
        catch (Exception ended) when (ended is RpcException or InvalidOperationException or IOException)
        {
            // The next read reports the error.
        }
        finally
        {
            turn.Release();
        }
    }

    private Node NodeMessage()
    {
        var metadata = new Struct
        {
            Fields = { ["namespace"] = Value.ForString("default"), ["partition"] = Value.ForString("default") },
        };
        if (Node.Length > 0)
        {
            metadata.Fields["node_name"] = Value.ForString(Node);
        }

        return new Node
        {
            Id = Id,
            Cluster = Service,
            UserAgentName = ProxyStatus.BuiltIn,
            UserAgentVersion = Release.Version,
            Metadata = metadata,
        };
    }

    private GrpcChannel NewChannel()
    {
        var handler = OutgoingHttp.CreateDirectTransport();
        handler.ConnectTimeout = ResponseTimeMax;
        handler.ConnectCallback = (_, cancellationToken) => ConnectAsync(cancellationToken);
        (handler.KeepAlivePingDelay, handler.KeepAlivePingTimeout) = (PingInterval, ResponseTimeMax);
        return GrpcChannel.ForAddress(
            "http://localhost",
            new()
            {
                HttpHandler = handler,
                DisposeHttpClient = true,
                MaxReceiveMessageSize = MessageLengthMax,
            }
        );
    }

    private async ValueTask<Stream> ConnectAsync(CancellationToken cancellationToken)
    {
        var socket = await Dialer.Streams.ConnectAsync(Agent, cancellationToken);
        try
        {
            var connection = new Connection(socket);
            var host = ServerName.Length > 0 ? ServerName : (Agent as IPEndPoint)?.Address.ToString();
            if (Tls?.Options(host ?? "") is { } options)
            {
                options.ApplicationProtocols = [SslApplicationProtocol.Http2];
                await connection.StartTls().AuthenticateAsClientAsync(options, cancellationToken);
            }

            return connection.Stream;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
