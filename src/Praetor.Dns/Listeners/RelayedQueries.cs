using System.Buffers;
using System.Net;
using Praetor.Dns.Answers;
using Praetor.Dns.Messages;
using Praetor.Foundation.Limits;

namespace Praetor.Dns.Listeners;

/// <summary>Responds to the DNS queries that dataplanes relay over gRPC. Thread-safe.</summary>
internal sealed class RelayedQueries(ResponderSource responders)
{
    // A pending query uses as much memory as a TCP connection, so it has the same limits.
    private const int OpenMax = 1024;
    private const int OpenPerClientMax = 256;

    private readonly ClientCounts<IPAddress> _open = new(OpenMax);

    // Most queries are answered without waiting, so one responder serves nearly all of them.
    private Responder? _spare;

    /// <inheritdoc cref="DnsServer.RespondAsync"/>
    public async ValueTask<byte[]?> RespondAsync(
        ReadOnlyMemory<byte> packet,
        Transport transport,
        IPAddress client,
        CancellationToken cancellationToken
    )
    {
        if (!_open.TryEnter(client, OpenPerClientMax))
        {
            return null;
        }

        var response = ArrayPool<byte>.Shared.Rent(ushort.MaxValue);
        try
        {
            var began = responders.Now;
            var responder = Interlocked.Exchange(ref _spare, null) is { } spare
                ? responders.Renew(spare)
                : responders.Create();
            var source = new IPEndPoint(client, 0).Serialize();
            var length = await responder.RespondAsync(
                packet,
                transport,
                source,
                response.AsMemory(0, ushort.MaxValue),
                cancellationToken
            );
            responders.Answered(responder, began);
            Volatile.Write(ref _spare, responder);
            return response[..length];
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(response);
            _open.Leave(client);
        }
    }
}
