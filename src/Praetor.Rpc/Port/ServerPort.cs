using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Wire;
using Praetor.Model.AutoConfig;
using Praetor.Model.Machines;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Yamux;

namespace Praetor.Rpc.Port;

/// <summary>
/// The server RPC port (8300), to which agents and other servers connect. A connection's first byte selects its
/// protocol.
/// </summary>
public sealed partial class ServerPort(ServerPortOptions options, TimeProvider time, ILogger<ServerPort> logger)
    : IDisposable
{
    // Each other voter opens up to three connections, plus one for a snapshot. Further connections run on the thread
    // pool, because rejecting them could lock out the leader.
    private const int RaftThreadsMax = 24;

    // The maximum memory for a client without a certificate: the TLS state, the buffer and the decoded request.
    private const int FirstCallBytes = 6 * CallLimits.FirstCallBytesMax;

    // A connection may have so many streams while the memory account is full. A stream is accepted before its call is
    // known, and the connection for vital calls needs only a few.
    private const int GuaranteedStreams = 16;

    private readonly PortListener _listener = new([options.Address], "RPC", options.Descriptors, time, logger)
    {
        ConnectionsPerClientMax = options.ConnectionsPerClientMax,
    };

    private readonly PortMetrics _metrics = new(options.Meters);
    private int _raftConnections;

    /// <summary>
    /// How many connections a client address may have at once; 0 is no limit. May change at any time.
    /// </summary>
    public int ConnectionsPerClientMax
    {
        get => _listener.ConnectionsPerClientMax;
        set => _listener.ConnectionsPerClientMax = value;
    }

    /// <summary>Binds the address; connections wait until <see cref="RunAsync"/>.</summary>
    /// <exception cref="IOException">The address is in use, or does not belong to this host.</exception>
    public void Bind() => _listener.Bind();

    /// <summary>Accepts connections until shutdown, and then waits for the open connections to close.</summary>
    public Task RunAsync(CancellationToken stopping) => _listener.RunAsync(ServeAsync, stopping);

    public void Dispose()
    {
        _listener.Dispose();
        _metrics.Dispose();
    }

    private async Task ServeAsync(NetworkStream stream, IPAddress client, CancellationToken stopping)
    {
        _metrics.Connected();
        var tls = options.Tls();
        if (tls.AcceptNative is { } acceptNative && await BeginsWithHandshakeAsync(stream.Socket, stopping))
        {
            await ServeSecuredAsync(tls, acceptNative, stream.Socket, client, stopping);
            return;
        }

        var kind = await ReadKindAsync(stream, stopping);
        if (kind == ConnectionKind.Tls && tls.Accept is { } accept)
        {
            await ServeSecuredAsync(tls, accept, stream.Socket, client, stopping);
        }
        else if (kind == ConnectionKind.TlsInsecure && tls.AcceptInsecure is { } acceptInsecure)
        {
            await ServeFirstCallAsync(acceptInsecure, stream.Socket, client, stopping);
        }
        else if (tls.IsRequiredIncoming && kind is not null)
        {
            throw new IOException("Non-TLS connection attempted with VerifyIncoming set");
        }
        else
        {
            await ServeAsync(kind, stream, stream.Socket, client, stopping);
        }
    }

    private async Task ServeSecuredAsync(
        PortTls tls,
        Func<Stream, CancellationToken, ValueTask<SslStream>> accept,
        Socket socket,
        IPAddress client,
        CancellationToken stopping
    )
    {
        await using var secured = await AcceptAsync(accept, socket, client, stopping);
        var named = ApplicationProtocols.FindKind(secured.NegotiatedApplicationProtocol);
        if (named is ConnectionKind.GossipPackets or ConnectionKind.GossipStream)
        {
            var gossip =
                (named == ConnectionKind.GossipPackets ? options.GossipPackets : options.GossipStream)
                ?? throw new IOException(
                    "gossip through a mesh gateway needs connect.enable_mesh_gateway_wan_federation and the WAN pool"
                );
            await (
                tls.IsFederatedServer(secured)
                    ? gossip(secured, client, stopping)
                    : throw new IOException("a client without the certificate of a server tried to send gossip")
            );
            return;
        }

        var inner = named ?? await ReadKindAsync(secured, stopping);
        if (inner == ConnectionKind.Raft && !tls.IsServer(secured))
        {
            throw new IOException("a client without the certificate of a server tried to send Raft messages");
        }

        await ServeAsync(inner, secured, socket, client, stopping);
    }

    /// <summary>
    /// Serves the single call with which an agent requests its certificate. The client is unauthenticated, so the size,
    /// duration and number of such calls are limited.
    /// </summary>
    private async Task ServeFirstCallAsync(
        Func<Stream, CancellationToken, ValueTask<SslStream>> accept,
        Socket socket,
        IPAddress client,
        CancellationToken stopping
    )
    {
        using var claim = options
            .Queue.GetClient(ClientId.FromAddress(client, ClientLevel.Anonymous))
            .NewClaim(bytesFree: 0);
        if (!await claim.ResizeAsync(FirstCallBytes, stopping))
        {
            Rejections.Count(RejectionReason.RequestMemory);
            throw new IOException("too many connections of agents without a certificate at once");
        }

        var overdue = "its TLS handshake did not finish within limits.rpc_handshake_timeout";
        try
        {
            await using var secured = await AcceptAsync(accept, socket, client, stopping);
            overdue = "its request did not arrive within limits.rpc_handshake_timeout";
            using var deadline = HandshakeDeadline(stopping);
            var calls = new CallServer(
                new JoinSourceLink(options.LinkFor(client), client),
                static method => AutoConfigMethods.Has(method) || MachineMethods.Has(method),
                CreateAdmission(client),
                _metrics.RecordResponse
            )
            {
                FirstCallArrived = () =>
                {
                    overdue = "the agent disconnected or the request timed out before the response was ready";
                    deadline.Restart(CallLimits.FirstResponseTimeMax);
                },
            };
            await calls.ServeAsync(secured, deadline.Token);
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            // The client only sees a closed connection, so the reason must be in this server's log.
            throw new IOException($"closed the connection of an agent without a certificate: {overdue}");
        }
    }

    private Task ServeAsync(
        ConnectionKind? kind,
        Stream stream,
        Socket socket,
        IPAddress client,
        CancellationToken stopping
    ) =>
        kind switch
        {
            // The client connected to see whether the port is open.
            null => Task.CompletedTask,
            ConnectionKind.Calls => ServeCallsAsync(stream, client, isGuaranteed: false, stopping),
            ConnectionKind.Raft => ServeRaftAsync(stream, socket, stopping),
            ConnectionKind.MultiplexedCalls => ServeSessionAsync(stream, client, stopping),
            ConnectionKind.Snapshot when options.Snapshot is { } snapshot => snapshot(stream, client, stopping),
            ConnectionKind.Grpc when options.Grpc is { } grpc => grpc(stream, client, stopping),
            _ => throw new IOException($"unrecognized RPC byte: {(byte)kind}"),
        };

    private async Task ServeCallsAsync(Stream stream, IPAddress client, bool isGuaranteed, CancellationToken stopping)
    {
        using var lease = isGuaranteed
            ? options.Queue.TryLeaseConnection(client, MemoryCosts.RpcStream)
            : options.Queue.LeaseConnection(client, MemoryCosts.RpcStream);
        await new CallServer(
            new JoinSourceLink(options.LinkFor(client), client),
            static _ => true,
            CreateAdmission(client),
            _metrics.RecordResponse
        ).ServeAsync(stream, stopping);
    }

    private async Task ServeRaftAsync(Stream stream, Socket socket, CancellationToken stopping)
    {
        _metrics.ConnectedForRaft();
        try
        {
            if (Interlocked.Increment(ref _raftConnections) <= RaftThreadsMax && options.RaftThreads is { } threads)
            {
                InlineCompletions.Enable(socket);
                await threads.RunAsync("raft-in", ended => options.Raft(stream, ended), stopping);
            }
            else
            {
                await options.Raft(stream, stopping);
            }
        }
        finally
        {
            Interlocked.Decrement(ref _raftConnections);
        }
    }

    private async Task ServeSessionAsync(Stream connection, IPAddress client, CancellationToken stopping)
    {
        using var lease = options.Queue.LeaseConnection(client, MemoryCosts.MultiplexedConnection);
        var session = new YamuxSession(connection, isClient: false, time)
        {
            NewClaim = CreateAdmission(client).NewClaim,
        };
        var running = session.RunAsync(stopping);
        var open = new List<Task>();
        try
        {
            while (await session.AcceptAsync(stopping) is { } stream)
            {
                // Prune only when the list is full. Otherwise, each 12-byte frame could cause a scan of thousands of
                // tasks.
                if (open.Count == open.Capacity)
                {
                    open.RemoveAll(static ended => ended.IsCompleted);
                    open.EnsureCapacity(2 * open.Count);
                }

                open.Add(
                    ServeStreamAsync((YamuxStream)stream, client, session.StreamCount <= GuaranteedStreams, stopping)
                );
            }
        }
        finally
        {
            await Task.WhenAll(open);
        }

        if (await running is { Length: > 0 } reason)
        {
            throw new IOException(reason);
        }
    }

    private async Task ServeStreamAsync(
        YamuxStream stream,
        IPAddress client,
        bool isGuaranteed,
        CancellationToken stopping
    )
    {
        await using (stream)
        {
            try
            {
                await ServeCallsAsync(stream, client, isGuaranteed, stopping);
            }
            catch (OperationCanceledException)
            {
                // Stopping, or the caller of a waiting call has disconnected.
            }
            catch (Exception broken) when (broken is IOException or WireFormatException)
            {
                // Reset the stream, because a client that is still sending would wait for a window update.
                stream.Reset();
                LogStreamFailed(logger, broken.Message);
            }
            catch (Exception fault)
            {
                // Catch everything here. This call gets no response, but the other streams continue.
                LogStreamFaulted(logger, fault);
            }
        }
    }

    /// <summary>
    /// Whether the client chooses the kind by ALPN. The byte is peeked, not consumed: the handshake needs it.
    /// </summary>
    private async ValueTask<bool> BeginsWithHandshakeAsync(Socket socket, CancellationToken stopping)
    {
        var first = new byte[1];
        var read = await WithinAsync(token => socket.ReceiveAsync(first, SocketFlags.Peek, token), stopping);
        return read > 0 && first[0] == ApplicationProtocols.TlsHandshakeRecord;
    }

    private async ValueTask<ConnectionKind?> ReadKindAsync(Stream stream, CancellationToken stopping)
    {
        var first = new byte[1];
        var read = await WithinAsync(token => stream.ReadAsync(first, token), stopping);
        return read == 0 ? null : (ConnectionKind)first[0];
    }

    private async ValueTask<T> WithinAsync<T>(
        Func<CancellationToken, ValueTask<T>> handshake,
        CancellationToken stopping
    )
    {
        using var deadline = HandshakeDeadline(stopping);
        return await handshake(deadline.Token);
    }

    private async ValueTask<SslStream> AcceptAsync(
        Func<Stream, CancellationToken, ValueTask<SslStream>> accept,
        Socket socket,
        IPAddress client,
        CancellationToken stopping
    )
    {
        using var limit = new HandshakeLimit(options.Queue, client);
        return await WithinAsync(token => accept(new HandshakeStream(socket, limit), token), stopping);
    }

    private ResettableTimeout HandshakeDeadline(CancellationToken stopping) =>
        new(options.HandshakeTimeout, time, stopping);

    private CallAdmission CreateAdmission(IPAddress client) => new(options.Queue, client, options.AuthorizeLarge, time);

    [LoggerMessage(LogLevel.Error, "Unexpected exception in an RPC; this is a bug, please report it")]
    private static partial void LogStreamFaulted(ILogger logger, Exception fault);

    [LoggerMessage(LogLevel.Debug, "RPC stream failed: error={Error}")]
    private static partial void LogStreamFailed(ILogger logger, string error);
}
