using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Logging;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Gossip.Swim;
using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Pool;

/// <summary>
/// The pool's streams: accepts those that other nodes open, opens those that the core requests, and owns their tasks. A
/// failure ends only its own stream.
/// </summary>
internal sealed partial class PoolStreams(
    PoolOptions options,
    PoolSeams seams,
    PoolPaths paths,
    PoolInbox inbox,
    PoolMetrics metrics,
    ILogger logger
)
{
    /// <summary>
    /// memberlist's limit on concurrent push/pulls. Above it, a stream gets no response, and the other node retries.
    /// </summary>
    private const int RespondingMax = 128;

    /// <summary>
    /// The limit on incoming streams from all addresses together, including streams that are only waiting. One address
    /// may have <see cref="RespondingMax"/>.
    /// </summary>
    private const int StreamsMax = 1024;

    /// <summary>How many messages are decompressed at once: as many as a small host has processors.</summary>
    private const int DecompressionsMax = 2;

    /// <summary>
    /// The size of each memory budget for partly received messages, in bytes. It holds thousands of typical messages.
    /// </summary>
    private static readonly long ArrivingBytesMax = Math.Min(
        64 * 1024 * 1024,
        MemoryShares.Ceilings.GossipStreams.Bytes
    );

    // A peer with a wrong key is logged once an interval, not once for each of its streams.
    private static readonly TimeSpan LogInterval = TimeSpan.FromSeconds(30);

    private readonly ChildTasks _dials = new(logger);
    private readonly ByteBudget _ofAccepted = new(ArrivingBytesMax);

    // Outgoing streams have their own budget, so that this member can still sync its state when attackers exhaust the
    // budget of incoming streams. An attacker needs no key to send bytes.
    private readonly ByteBudget _ofDialed = new(ArrivingBytesMax);
    private readonly ClientCounts<IPAddress> _places = new(StreamsMax);
    private readonly AsyncSlots _slots = new(DecompressionsMax);
    private readonly RateLimitedLog _crowded = new(seams.Time, LogInterval);

    private readonly RateLimitedLog _rejected = new(seams.Time, LogInterval);
    private readonly RateLimitedLog _unexpected = new(seams.Time, LogInterval);

    // The number of responses being sent. It is updated with Interlocked and needs no lock.
    private int _responding;

    private TimeSpan Timeout => options.Member.Profile.StreamTimeout;

    /// <summary>Accepts streams until the pool stops, and then waits for the open streams to finish.</summary>
    public async Task AcceptAsync(CancellationToken stopping)
    {
        var open = new List<Task>();
        try
        {
            while (true)
            {
                var stream = await seams.Transport.AcceptAsync(stopping);
                var from = stream.RemoteAddress.Address;
                if (AllowedSources.Contains(options.AllowedNetworks, from) && TryTakePlace(from))
                {
                    metrics.StreamAccepted();
                    open.RemoveAll(static it => it.IsCompleted);
                    open.Add(RespondAsync(stream, stopping));
                }
                else
                {
                    metrics.StreamRejected();
                    await stream.DisposeAsync();
                }
            }
        }
        finally
        {
            await Task.WhenAll(open);
        }
    }

    /// <summary>
    /// Serves a stream that arrived through a tunnel. The allowed networks are not checked, because the remote address
    /// belongs to the tunnel's last hop.
    /// </summary>
    public Task ServeAsync(ITransportConnection stream, CancellationToken stopping)
    {
        if (!TryTakePlace(stream.RemoteAddress.Address))
        {
            metrics.StreamRejected();
            return Task.CompletedTask;
        }

        metrics.StreamAccepted();
        return RespondAsync(stream, stopping);
    }

    /// <summary>
    /// Runs the streams of <see cref="Open"/> until stopping, so that they do not delay the thread of the pool's loop.
    /// </summary>
    public Task DialAsync(CancellationToken stopping) => _dials.RunAsync(stopping);

    /// <summary>Opens a stream for the core, and gives the core its outcome. Called by the pool's loop.</summary>
    public void Open(StreamOpen request)
    {
        metrics.StreamOpened();
        _dials.Begin(stopping => RequestAsync(request, stopping));
    }

    private bool TryTakePlace(IPAddress from)
    {
        if (_places.TryEnter(from, RespondingMax))
        {
            return true;
        }

        if (_crowded.IsDue(out var before))
        {
            LogCrowded(logger, options.Pool, from, before);
        }

        return false;
    }

    private async Task RespondAsync(ITransportConnection stream, CancellationToken stopping)
    {
        await Task.Yield();
        var codec = new StreamCodec(options.Layers, seams.Entropy);
        using var deadline = new CancellationTokenSource(Timeout, seams.Time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stopping);
        try
        {
            await using (stream)
            {
                await RespondAsync(stream, codec, ended.Token);
            }
        }
        catch (Exception end) when (end is TransportException or OperationCanceledException)
        {
            // The peer closed the stream, the deadline passed, or the pool is stopping. No other stream is affected.
            LogStreamEnded(logger, options.Pool, stream.RemoteAddress, end);
        }
        catch (Exception unexpected)
        {
            // An exception that a peer provokes must not terminate the process.
            LogUnexpected(stream, unexpected);
        }
        finally
        {
            _places.Leave(stream.RemoteAddress.Address);
        }
    }

    private async ValueTask RespondAsync(
        ITransportConnection stream,
        StreamCodec codec,
        CancellationToken cancellationToken
    )
    {
        byte[]? bytes;
        try
        {
            var message = new MessageStream(codec, _ofAccepted, stream.RemoteAddress.Address, _slots);
            bytes = await message.ReadAsync(
                stream,
                isResponse: false,
                incoming => HandleAsync(incoming, cancellationToken),
                cancellationToken
            );
        }
        catch (GossipFormatException rejected)
        {
            Reject(stream, rejected);

            // The other side may have a wrong key: send the reason, as memberlist does.
            var error = SwimMessageCodec.Encode(new SwimMessage.Error(rejected.Message));
            await SendAsync(stream, codec, error, isResponse: true, cancellationToken);
            return;
        }

        if (bytes is not null)
        {
            await RespondAsync(stream, codec, bytes, cancellationToken);
        }
    }

    private async ValueTask<byte[]?> HandleAsync(SwimMessage message, CancellationToken cancellationToken)
    {
        var response = new TaskCompletionSource<byte[]?>(TaskCreationOptions.RunContinuationsAsynchronously);
        await inbox.AddAsync(new PoolInput.StreamMessage(message, response), cancellationToken);
        return await CancellableWait.WaitAsync(response, cancellationToken);
    }

    private async ValueTask RespondAsync(
        ITransportConnection stream,
        StreamCodec codec,
        byte[] response,
        CancellationToken cancellationToken
    )
    {
        // A peer that requests our state and does not read the response holds memory of this process.
        if (Interlocked.Increment(ref _responding) <= RespondingMax)
        {
            try
            {
                await SendAsync(stream, codec, response, isResponse: true, cancellationToken);
            }
            finally
            {
                Interlocked.Decrement(ref _responding);
            }
        }
        else
        {
            Interlocked.Decrement(ref _responding);
            metrics.StreamRejected();
        }
    }

    private async ValueTask SendAsync(
        ITransportConnection stream,
        StreamCodec codec,
        byte[] message,
        bool isResponse,
        CancellationToken cancellationToken
    )
    {
        var bytes = codec.Seal(message, isResponse);
        await stream.WriteAsync(bytes, cancellationToken);
        metrics.Protocol.SentByStream(bytes.Length);
        if (IsState(message))
        {
            metrics.Protocol.LocalStateSent(message.Length);
        }
    }

    private static bool IsState(byte[] message) => message is [(byte)MessageKind.PushPull, ..];

    private void LogUnexpected(ITransportConnection stream, Exception unexpected)
    {
        if (_unexpected.IsDue(out _))
        {
            LogStreamDied(logger, options.Pool, stream.RemoteAddress, unexpected);
        }
    }

    private void Reject(ITransportConnection stream, GossipFormatException rejected)
    {
        metrics.Rejected(rejected.Fault);
        if (_rejected.IsDue(out var before))
        {
            LogStreamRejected(logger, options.Pool, stream.RemoteAddress, rejected.Message, before);
        }
    }

    private async Task RequestAsync(StreamOpen request, CancellationToken stopping)
    {
        try
        {
            if (await ExchangeAsync(request, stopping) is { } failure)
            {
                await HandAsync(failure, stopping);
            }
        }
        catch (OperationCanceledException)
        {
            // The pool's loop has stopped, so it no longer needs the outcome.
        }
    }

    /// <summary>Gives the core the outcome of a stream, and waits until the core has processed it.</summary>
    private async ValueTask<bool> HandAsync(SwimInput outcome, CancellationToken stopping)
    {
        var taken = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        await inbox.AddAsync(new PoolInput.StreamFinished(outcome, taken), stopping);
        return await CancellableWait.WaitAsync(taken, stopping);
    }

    /// <summary>Sends the request and gives the core the response. Returns the failure, or null.</summary>
    private async ValueTask<SwimInput.StreamFailed?> ExchangeAsync(StreamOpen request, CancellationToken stopping)
    {
        var codec = new StreamCodec(options.Layers, seams.Entropy);
        using var deadline = new CancellationTokenSource(request.Timeout, seams.Time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stopping);
        var began = seams.Time.GetTimestamp();
        var doing = "dial";
        try
        {
            await using var stream = await paths.DialAsync(request.To, request.Node, ended.Token);
            doing = "write";
            await SendAsync(stream, codec, request.Message, isResponse: false, ended.Token);
            doing = "read";
            var message = new MessageStream(codec, _ofDialed, stream.RemoteAddress.Address, _slots);
            await message.ReadAsync(
                stream,
                isResponse: true,
                response => HandAsync(new SwimInput.StreamResponseReceived(request.Stream, response), stopping),
                ended.Token
            );
            if (IsState(request.Message))
            {
                metrics.Protocol.StatesExchanged(seams.Time.GetElapsedTime(began), message.Length);
            }

            return null;
        }
        catch (TransportException failure)
        {
            return new SwimInput.StreamFailed(request.Stream, failure.Message)
            {
                IsDialFailure = failure.IsAddressVacant,
            };
        }
        catch (GossipFormatException rejected)
        {
            metrics.Rejected(rejected.Fault);
            return new SwimInput.StreamFailed(request.Stream, rejected.Message);
        }
        catch (OperationCanceledException)
        {
            return new SwimInput.StreamFailed(request.Stream, $"{doing} tcp {request.To}: i/o timeout")
            {
                IsDialFailure = doing == "dial",
            };
        }
        catch (Exception unexpected)
        {
            // An exception that a peer provokes must not terminate the process.
            LogStreamFailed(logger, options.Pool, request.To, unexpected);
            return new SwimInput.StreamFailed(request.Stream, unexpected.Message);
        }
    }

    [LoggerMessage(
        LogLevel.Warning,
        "serf: {Pool}: a stream from {From} was rejected: {Reason} ({Before} similar messages suppressed)"
    )]
    private static partial void LogStreamRejected(
        ILogger logger,
        string pool,
        IPEndPoint from,
        string reason,
        long before
    );

    [LoggerMessage(LogLevel.Debug, "serf: {Pool}: a stream from {From} ended early")]
    private static partial void LogStreamEnded(ILogger logger, string pool, IPEndPoint from, Exception reason);

    [LoggerMessage(
        LogLevel.Error,
        "serf: {Pool}: unexpected exception on a stream to {To}; this is a bug, please report it"
    )]
    private static partial void LogStreamFailed(ILogger logger, string pool, GossipAddress to, Exception unexpected);

    [LoggerMessage(
        LogLevel.Warning,
        "serf: {Pool}: too many open streams, closed a stream from {From} ({Before} similar messages suppressed). "
            + "Check which clients connect to the gossip port"
    )]
    private static partial void LogCrowded(ILogger logger, string pool, IPAddress from, long before);

    [LoggerMessage(
        LogLevel.Error,
        "serf: {Pool}: unexpected exception on a stream from {From}; this is a bug, please report it"
    )]
    private static partial void LogStreamDied(ILogger logger, string pool, IPEndPoint from, Exception unexpected);
}
