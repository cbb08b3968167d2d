using System.Buffers;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Streams;

namespace Praetor.Proxy.Upstreams.Http2;

/// <summary>
/// Dials one HTTP/2 connection, and moves bytes between its socket and its session. Any thread may use the session
/// while it holds <see cref="Gate"/>.
/// </summary>
internal sealed class Http2Connection
{
    private const int SendBufferLength = 64 * 1024;

    private static readonly TimeSpan IdleCheckInterval = TimeSpan.FromSeconds(5);

    private readonly Host _host;
    private readonly TimeProvider _time;

    /// <param name="waiting">The requests that the connection takes whenever it gets room.</param>
    public Http2Connection(Host host, WaitingRequests waiting, TimeProvider time)
    {
        _host = host;
        _time = time;
        Session = new Http2Session(time) { OfferRoom = () => waiting.MoveTo(this) };
    }

    /// <summary>Guards the session and its streams. Their tasks never continue on the thread that holds it.</summary>
    public Lock Gate { get; } = new();

    public Http2Session Session { get; }

    /// <summary>
    /// Runs until the connection has ended, and all its streams have closed. It throws only for a bug.
    /// </summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            using var transport = await _host.Cluster.Dialer.DialAsync(_host.Address, stopping);
            await using var stop = stopping.Register(transport.Abort);
            await using var idle = _time.CreateTimer(_ => Tick(transport), null, IdleCheckInterval, IdleCheckInterval);
            await Task.WhenAll(SendAsync(transport), ReceiveAsync(transport));
        }
        catch (Exception unreachable) when (Connection.HasEnded(unreachable))
        {
            Fail(unreachable);
        }
        finally
        {
            Fail(Closed());
        }
    }

    private void Tick(Connection transport)
    {
        lock (Gate)
        {
            Session.UseRemainingCredit();
            if (Session.IdleTime <= UpstreamClient.IdleTimeMax - IdleCheckInterval)
            {
                return;
            }

            Session.Retire();
        }

        transport.Abort();
    }

    private async Task SendAsync(Connection transport)
    {
        try
        {
            while (TryFindWork(out var work))
            {
                await work;
                await FlushAsync(transport.Stream);
            }

            // The upstream closes its side when it has read everything. Otherwise the idle timeout closes the socket.
            await transport.EndSendingAsync();
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            // The reader fails the streams, after it has read the responses and the GOAWAY that have already arrived.
            lock (Gate)
            {
                Session.Retire();
            }
        }
        catch
        {
            transport.Abort();
            throw;
        }
    }

    /// <summary>Returns false if no more bytes will be sent.</summary>
    /// <param name="work">Completes when there may be bytes to send.</param>
    private bool TryFindWork(out Task work)
    {
        lock (Gate)
        {
            work = Session.Output.IsEmpty ? Session.Output.WaitForWorkAsync() : Task.CompletedTask;
            return !(Session.Output.IsEmpty && Session.IsFinished);
        }
    }

    private async ValueTask FlushAsync(Stream stream)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(SendBufferLength);
        try
        {
            int count;
            lock (Gate)
            {
                count = Session.Output.MoveTo(buffer);
                Session.OfferRoom?.Invoke();
            }

            if (count > 0)
            {
                await stream.WriteAsync(buffer.AsMemory(0, count), CancellationToken.None);
            }
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private async Task ReceiveAsync(Connection transport)
    {
        try
        {
            await StreamCopy.RunAsync(transport.Stream, ApplyAsync, flush: null, CancellationToken.None);
        }
        catch (Exception ended) when (Connection.HasEnded(ended))
        {
            Fail(ended);
        }
        finally
        {
            Fail(Closed());
            transport.Abort();
        }
    }

    private ValueTask ApplyAsync(ReadOnlyMemory<byte> bytes)
    {
        lock (Gate)
        {
            Session.Receive(bytes.Span);
        }

        return ValueTask.CompletedTask;
    }

    private void Fail(Exception failure)
    {
        lock (Gate)
        {
            Session.Fail(failure);
        }
    }

    private static IOException Closed() => new("the connection was closed");
}
