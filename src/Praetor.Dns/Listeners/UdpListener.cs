using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;
using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Foundation;

namespace Praetor.Dns.Listeners;

/// <summary>
/// Serves one UDP socket on one thread, with blocking system calls. A typical query that is resolved in this process
/// costs one receive, one send and no allocation.
/// </summary>
internal sealed partial class UdpListener(
    Socket socket,
    ResponderSource responders,
    PendingResponses later,
    TimeProvider time,
    ILogger<UdpListener> logger
)
{
    /// <summary>The largest length that a UDP header can state, in bytes.</summary>
    public const int PacketMax = 65535;

    // Only the listener thread uses these fields.
    private readonly WildcardSocket? _wildcard = WildcardSocket.TryWrap(socket);
    private Responder _responder = responders.Create();

    // Cancels the next lookup. It is reused until a query has to wait, so other queries allocate no source.
    private CancellationTokenSource? _nextLookup;

    // Guards _pendingResponse, _laterWildcard and _laterResponder, which all asynchronous responses share.
    private readonly Lock _laterGate = new();
    private readonly byte[] _pendingResponse = new byte[PacketMax];
    private readonly WildcardSocket? _laterWildcard = WildcardSocket.TryWrap(socket);
    private Responder _laterResponder = responders.Create();

    /// <summary>Answers until the socket is closed.</summary>
    public void Run(CancellationToken stopping)
    {
        var packet = new byte[PacketMax];
        var response = new byte[PacketMax];
        var client = new SocketAddress(socket.AddressFamily);
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                DestinationAddress asked = default;
                var length =
                    _wildcard?.Receive(packet, client, out asked)
                    ?? socket.ReceiveFrom(packet, SocketFlags.None, client);
                Answer(packet.AsSpan(0, length), response, client, asked, stopping);
            }
            catch (SocketException) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (ObjectDisposedException) when (stopping.IsCancellationRequested)
            {
                return;
            }
            catch (SocketException failure)
            {
                // An earlier response was undeliverable, or the kernel lacks memory. The next packet may succeed.
                LogPacketFailed(logger, failure);
            }
            catch (Exception fault) when (fault is not InvariantException)
            {
                // No packet may crash the agent.
                LogResponseFaulted(logger, fault);
            }
        }
    }

    private void Answer(
        ReadOnlySpan<byte> packet,
        byte[] response,
        SocketAddress client,
        DestinationAddress asked,
        CancellationToken stopping
    )
    {
        var began = responders.Now;
        var span = QuerySpan.Begin();
        _responder = responders.Renew(_responder);
        var lookup = _nextLookup ??= CancellationTokenSource.CreateLinkedTokenSource(stopping);
        var beginning = _responder.Begin(packet, Transport.Udp, client, response, lookup.Token);
        if (!beginning.HasResponse)
        {
            _nextLookup = null;
            var timeout = _responder.Timeout;
            var pending = new PendingPacket(packet.ToArray(), Copy(client), asked, beginning.Finding, began, span);
            if (later.TryRun(() => RespondLaterAsync(pending, lookup, timeout)))
            {
                return;
            }

            End(lookup);
            pending.Span?.Dispose();

            // Too many queries wait already. The client retries, or queries another server.
            LogTooManyWait(logger);
            return;
        }

        if (beginning.Length > 0)
        {
            Send(_wildcard, response.AsSpan(0, beginning.Length), client, asked);
            responders.Answered(_responder, began);
        }

        if (span is not null)
        {
            QuerySpan.End(span, packet, response.AsSpan(0, beginning.Length));
        }
    }

    private async Task RespondLaterAsync(PendingPacket pending, CancellationTokenSource lookup, TimeSpan timeout)
    {
        Found found;
        try
        {
            found = await pending.Finding.AsTask().WaitAsync(timeout, time, CancellationToken.None);
        }
        finally
        {
            End(lookup);
        }

        lock (_laterGate)
        {
            _laterResponder = responders.Renew(_laterResponder);
            var length = _laterResponder.Finish(pending.Packet, Transport.Udp, found, _pendingResponse);
            Send(_laterWildcard, _pendingResponse.AsSpan(0, length), pending.Client, pending.Asked);
            responders.Answered(_laterResponder, pending.Began);
            if (pending.Span is { } span)
            {
                QuerySpan.End(span, pending.Packet, _pendingResponse.AsSpan(0, length));
            }
        }
    }

    private static void End(CancellationTokenSource lookup)
    {
        lookup.Cancel();
        lookup.Dispose();
    }

    private void Send(
        WildcardSocket? wildcard,
        ReadOnlySpan<byte> response,
        SocketAddress client,
        DestinationAddress asked
    )
    {
        if (wildcard is null || !wildcard.TrySend(response, client, asked))
        {
            socket.SendTo(response, SocketFlags.None, client);
        }
    }

    private static SocketAddress Copy(SocketAddress address)
    {
        var copy = new SocketAddress(address.Family, address.Size);
        address.Buffer.Span[..address.Size].CopyTo(copy.Buffer.Span);
        return copy;
    }

    [LoggerMessage(LogLevel.Debug, "Failed to receive a DNS query or to send its response")]
    private static partial void LogPacketFailed(ILogger logger, SocketException failure);

    [LoggerMessage(LogLevel.Error, "Unexpected exception while handling a DNS query; this is a bug, please report it")]
    private static partial void LogResponseFaulted(ILogger logger, Exception fault);

    [LoggerMessage(LogLevel.Debug, "A DNS query was dropped: too many queries wait for servers")]
    private static partial void LogTooManyWait(ILogger logger);

    private sealed record PendingPacket(
        byte[] Packet,
        SocketAddress Client,
        DestinationAddress Asked,
        ValueTask<Found> Finding,
        long Began,
        Activity? Span
    );
}
