using System.Net.Security;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;
using Praetor.Rpc.Calls;
using Praetor.Rpc.Yamux;

namespace Praetor.Rpc.Pool;

/// <summary>A connection to one server, with a pool of streams that calls reuse. Thread-safe.</summary>
internal sealed class ServerSession : IAsyncDisposable
{
    // Consul's clients use the same limit. Further streams are closed after their call.
    private const int IdleStreamsMax = 32;

    private readonly Stream _connection;
    private readonly YamuxSession _session;
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task<string> _running;
    private readonly UnansweredWrites _writes;
    private readonly SilenceWatch _silence;
    private volatile bool _isReset;

    // Guards _idle.
    private readonly Lock _gate = new();
    private readonly Stack<(YamuxStream Stream, CallClient Client)> _idle = [];

    /// <param name="connection">The connection; the session owns it.</param>
    /// <param name="reset">Closes the connection's socket, and discards the data that the kernel has not delivered.</param>
    /// <param name="readAckAge">See <see cref="UnansweredWrites"/>.</param>
    /// <param name="time">For timeouts.</param>
    public ServerSession(Stream connection, Action reset, Func<TimeSpan?> readAckAge, TimeProvider time)
    {
        _connection = connection;
        _session = new YamuxSession(connection, isClient: true, time);
        _writes = new UnansweredWrites(_session, Reset, readAckAge, time);
        _silence = new SilenceWatch(_session, Reset, time);
        _running = _session.RunAsync(_stopping.Token);

        void Reset()
        {
            _isReset = true;
            reset();
        }
    }

    public bool IsOpen => !_isReset && _session.IsOpen;

    /// <summary>Whether this side has reset the connection, because the server was silent.</summary>
    public bool IsReset => _isReset;

    /// <summary>
    /// The likely cause if the connection closed before the server sent anything, and otherwise null. A server that
    /// rejects a client sends no error, and only logs the reason.
    /// </summary>
    public string? ProbableRejection
    {
        get
        {
            if (_session.HasHeard || _session.IsOpen || _isReset || _stopping.IsCancellationRequested)
            {
                return null;
            }

            var cause =
                _connection is SslStream
                    ? "The server may have rejected this agent's certificate (tls.internal_rpc.cert_file). The server's log has the reason"
                    : "The server may require TLS (tls.internal_rpc.verify_incoming), which this agent did not use. "
                        + "Set ca_file, cert_file and key_file in this agent's tls.defaults";
            return $"the server closed the connection before it sent any response. {cause}";
        }
    }

    /// <summary>Calls a method on a stream of its own.</summary>
    /// <exception cref="IOException">The connection broke.</exception>
    /// <exception cref="WireFormatException">The server does not speak the protocol.</exception>
    public async ValueTask<RpcResult<TReply>> CallAsync<TRequest, TReply>(
        RpcMethod<TRequest, TReply> method,
        TRequest request,
        CancellationToken cancellationToken
    )
    {
        // A write whose caller has gone must not be forwarded, because the caller may have sent a newer one.
        cancellationToken.ThrowIfCancellationRequested();
        var (stream, client) = await TakeAsync(cancellationToken);
        var (hasResponse, isReusable) = (false, false);
        _silence.Begin();
        if (!method.IsRead)
        {
            _writes.Begin();
        }

        try
        {
            var result = await client.CallAsync(method, request, cancellationToken);
            hasResponse = true;
            // After these errors the server may read no further request from the stream.
            isReusable =
                result.Error?.Code
                    is not (RpcErrorCode.UnknownMethod or RpcErrorCode.TooLarge or RpcErrorCode.Overloaded);
            return result;
        }
        finally
        {
            _silence.End();
            Return(stream, client, isReusable);
            if (!method.IsRead)
            {
                _writes.End(hasResponse);
            }
        }
    }

    /// <inheritdoc cref="UnansweredWrites.GiveUp"/>
    public void GiveUpWrites() => _writes.GiveUp();

    public async ValueTask DisposeAsync()
    {
        _silence.Dispose();
        _stopping.Cancel();
        await _running;
        _writes.Dispose();
        await _connection.DisposeAsync();
        _stopping.Dispose();
    }

    private async ValueTask<(YamuxStream Stream, CallClient Client)> TakeAsync(CancellationToken cancellationToken)
    {
        while (TakeIdle() is { } idle)
        {
            if (!idle.Stream.IsClosed)
            {
                return idle;
            }

            // A server closes idle streams under memory pressure.
            await idle.Stream.DisposeAsync();
        }

        var stream = await _session.OpenAsync(cancellationToken);
        return (stream, new CallClient(stream));
    }

    private (YamuxStream Stream, CallClient Client)? TakeIdle()
    {
        lock (_gate)
        {
            return _idle.TryPop(out var idle) ? idle : null;
        }
    }

    private void Return(YamuxStream stream, CallClient client, bool isReusable)
    {
        lock (_gate)
        {
            if (isReusable && _idle.Count < IdleStreamsMax)
            {
                _idle.Push((stream, client));
                return;
            }
        }

        if (isReusable)
        {
            stream.Dispose();
        }
        else
        {
            // The reset makes the server cancel the call.
            stream.Reset();
        }
    }
}
