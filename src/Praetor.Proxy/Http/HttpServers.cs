using System.Buffers;
using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net.Security;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Metering;
using Praetor.Foundation.Network;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Http;

/// <summary>Serves HTTP/1.1 or HTTP/2 on accepted connections, depending on their first bytes. Thread-safe.</summary>
internal sealed class HttpServers(ProxyLog log, TimeProvider time) : IDisposable
{
    /// <summary>How long a connection without a request stays open, as in Envoy.</summary>
    public static readonly TimeSpan IdleTimeMax = TimeSpan.FromHours(1);

    // A close with unread bytes resets the connection, and the client may then lose its response. So the proxy reads
    // the rest of a rejected upload, until the client has been quiet for an interval. The total limit is that of nginx.
    private static readonly TimeSpan LingerInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LingerMax = TimeSpan.FromSeconds(30);

    // Without ALPN, a Kestrel server has one protocol and one header limit. Each server starts on first use.
    private readonly ConcurrentDictionary<(bool IsHttp2, int HeadersKiB), Lazy<HttpServer>> _servers = [];

    /// <summary>Bounds the memory of all HTTP connections of the process.</summary>
    public StreamBudget Budget { get; init; } = new(static () => MemoryShares.Ceilings.ProxyConnections.Bytes, time);

    /// <summary>Serves a connection until it has ended.</summary>
    /// <param name="headersKiB">The maximum total size of a request's headers.</param>
    public async Task ServeAsync(Downstream downstream, int headersKiB, RequestDelegate handler)
    {
        using var charge = Budget.Connections.Open(() =>
            ThreadPool.UnsafeQueueUserWorkItem(CloseForMemory, downstream, preferLocal: false)
        );
        downstream.Charge = charge;
        charge.Add(downstream.Connection.Stream is SslStream ? MemoryCosts.TlsDownstream : MemoryCosts.HttpConnection);
        using var pool = new MeteredPool(charge);

        // Kestrel continues inline on the reading thread. The pipe must hold the largest request head.
        var length = (headersKiB + 8) * 1024;
        var input = new Pipe(
            new PipeOptions(
                pool,
                PipeScheduler.Inline,
                PipeScheduler.Inline,
                length,
                length / 2,
                useSynchronizationContext: false
            )
        );

        // Only outbound listeners accept HTTP/1.0, in which nginx sends a POST without a length.
        var reader = downstream.IsInbound ? input.Reader : new FirstRequestReader(input.Reader, encodesTarget: false);
        var handed = new HandedConnection(downstream, reader, handler);
        var reading = ReadAsync(downstream.Connection.Stream, input.Writer, handed, charge);
        try
        {
            var key = (IsHttp2: await BeginsHttp2Async(input.Reader, downstream.Retired), HeadersKiB: headersKiB);
            handed.AddMeter(key.IsHttp2, charge, pool);
            if (handed.Transport is Http2Meter meter)
            {
                Budget.Add(downstream, meter);
            }

            await _servers
                .GetOrAdd(key, it => new(() => new HttpServer(it.IsHttp2, it.HeadersKiB, log, time)))
                .Value.ServeAsync(handed);
            await input.Reader.CompleteAsync();
            await downstream.Connection.EndSendingAsync().WaitAsync(LingerMax, time, CancellationToken.None);
            await LingerAsync(handed, reading, drainsUpload: !key.IsHttp2);
        }
        catch (TimeoutException)
        {
            // The client has stopped reading, so the connection cannot be closed gracefully.
        }
        finally
        {
            Budget.Remove(downstream);
            downstream.Connection.Abort();
            await input.Reader.CompleteAsync();
            await reading;
        }
    }

    public void Dispose()
    {
        foreach (var (_, server) in _servers)
        {
            server.Value.Dispose();
        }
    }

    private void CloseForMemory(Downstream downstream)
    {
        log.Failed("memory", LocalReply.ShortOfMemory(downstream, "closed a connection").Cause);
        downstream.Close("the proxy is short of memory");
    }

    /// <summary>Waits while the client is still sending, or has yet to receive the response.</summary>
    /// <param name="drainsUpload">
    /// False for HTTP/2, where a client that keeps sending is flooding the connection.
    /// </param>
    private async Task LingerAsync(HandedConnection handed, Task reading, bool drainsUpload)
    {
        var began = time.GetTimestamp();
        long discarded;
        do
        {
            discarded = handed.BytesDiscarded;
            await reading
                .WaitAsync(LingerInterval, time, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        } while (
            !reading.IsCompleted
            && time.GetElapsedTime(began) < LingerMax
            && (
                (drainsUpload && handed.BytesDiscarded > discarded)
                || TcpState.Read(handed.Downstream.Connection.Socket).HasUndeliveredBytes
            )
        );
    }

    /// <summary>Reads ahead of Kestrel, to detect a client that disconnects while it waits for a response.</summary>
    private static async Task ReadAsync(
        Stream stream,
        PipeWriter pipe,
        HandedConnection handed,
        ConnectionCharge charge
    )
    {
        var hasHalfClosed = false;
        try
        {
            while (true)
            {
                // An empty read completes when bytes have arrived, so an idle connection holds no buffer.
                _ = await stream.ReadAsync(Memory<byte>.Empty, CancellationToken.None);
                var block = pipe.GetMemory();
                var count = await stream.ReadAsync(block, CancellationToken.None);
                if (count == 0)
                {
                    // A WebSocket still has to pass on what the client has sent.
                    hasHalfClosed = handed.Downstream.IsTunnel;
                    break;
                }

                pipe.Advance(count);

                // Without this wait, each connection would fill its pipe while the meter holds Kestrel back.
                await charge.WaitForRoomAsync(hasNewRequests: false);
                if ((await pipe.FlushAsync(CancellationToken.None)).IsCompleted)
                {
                    await StreamCopy.RunAsync(stream, handed.DiscardAsync, flush: null, CancellationToken.None);
                    break;
                }
            }
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            // Kestrel sees a broken connection as the end of the input.
        }
        finally
        {
            await pipe.CompleteAsync();
            if (!hasHalfClosed)
            {
                handed.ClientLeft();
            }
        }
    }

    /// <summary>RFC 9113, section 3.4: HTTP/2 begins with a method that HTTP/1.1 does not have.</summary>
    private async Task<bool> BeginsHttp2Async(PipeReader input, CancellationToken retired)
    {
        using var timeout = new ResettableTimeout(IdleTimeMax, time, retired);
        var first = (await input.ReadAtLeastAsync("PRI "u8.Length, timeout.Token)).Buffer;
        var isHttp2 = new SequenceReader<byte>(first).IsNext("PRI "u8);
        input.AdvanceTo(first.Start);
        return isHttp2;
    }
}
