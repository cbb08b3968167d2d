using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Praetor.Dns.Listeners;
using Praetor.Dns.Messages;
using Praetor.Foundation.Logging;

namespace Praetor.Dns.Recursion;

/// <summary>
/// Asks other DNS servers, the recursors, for names outside of our zones. Each question has a socket of its own, so
/// that a slow recursor delays no other question, and a forger must guess the port besides the ID (RFC 5452). From any
/// thread.
/// </summary>
internal sealed partial class Recursors(DnsSeams seams)
{
    // Each has a socket and 64 KiB. Questions beyond fail at once, and their clients ask another server.
    internal const int RunningMax = 512;

    private static readonly TimeSpan LogEvery = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = seams.Loggers.CreateLogger<Recursors>();

    private readonly RateLimitedLog _unanswered = new(seams.Time, LogEvery);
    private int _running;

    /// <summary>
    /// The answer of the first recursor that has one, with the ID of the question; null if none has. An answer is also
    /// that there is no such name. The next recursor is asked where one refuses, fails or takes too long.
    /// </summary>
    /// <param name="question">A whole message.</param>
    /// <param name="transport">How it is sent.</param>
    /// <param name="settings">Name the recursors.</param>
    /// <param name="cancellationToken">Gives up.</param>
    public async ValueTask<byte[]?> AskAsync(
        byte[] question,
        Transport transport,
        DnsSettings settings,
        CancellationToken cancellationToken
    )
    {
        if (settings.Recursors.Count == 0)
        {
            return null;
        }

        try
        {
            if (Interlocked.Increment(ref _running) <= RunningMax)
            {
                foreach (var server in InOrder(settings))
                {
                    if (await AskAsync(server, question, transport, settings, cancellationToken) is { } answer)
                    {
                        return answer;
                    }
                }
            }
        }
        finally
        {
            Interlocked.Decrement(ref _running);
        }

        TellUnanswered();
        return null;
    }

    private static EndPoint[] InOrder(DnsSettings settings)
    {
        EndPoint[] servers = [.. settings.Recursors];
        if (settings.ShuffleRecursors)
        {
            RandomNumberGenerator.Shuffle(servers.AsSpan());
        }

        return servers;
    }

    private async ValueTask<byte[]?> AskAsync(
        EndPoint server,
        byte[] question,
        Transport transport,
        DnsSettings settings,
        CancellationToken cancellationToken
    )
    {
        using var deadline = new CancellationTokenSource(settings.RecursorTimeout, seams.Time);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        byte[] sent = [.. question];
        // The client chose its ID and may be the one who forges.
        RandomNumberGenerator.Fill(sent.AsSpan(0, sizeof(ushort)));
        try
        {
            var answer = await RecursorExchange.AskAsync(server, sent, transport, seams.Descriptors, ended.Token);
            var code = ReplyMessage.CodeOf(answer);
            if (code is ResponseCode.NoError or ResponseCode.NameError)
            {
                question.AsSpan(0, sizeof(ushort)).CopyTo(answer);
                return answer;
            }

            LogRefused(_logger, server, code);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            LogTimedOut(_logger, server, settings.RecursorTimeout);
        }
        catch (Exception failure) when (failure is SocketException or IOException)
        {
            LogFailed(_logger, server, failure.Message);
        }

        return null;
    }

    private void TellUnanswered()
    {
        if (_unanswered.IsDue(out var suppressed))
        {
            LogUnanswered(_logger, suppressed + 1);
        }
    }

    [LoggerMessage(EventId = 10007, Level = LogLevel.Debug, Message = "Recursor {Server} responded with {Code}")]
    private static partial void LogRefused(ILogger logger, EndPoint server, ResponseCode code);

    [LoggerMessage(
        EventId = 10008,
        Level = LogLevel.Debug,
        Message = "Recursor {Server} did not respond within {Timeout}"
    )]
    private static partial void LogTimedOut(ILogger logger, EndPoint server, TimeSpan timeout);

    [LoggerMessage(EventId = 10009, Level = LogLevel.Debug, Message = "Failed to query recursor {Server}: {Reason}")]
    private static partial void LogFailed(ILogger logger, EndPoint server, string reason);

    [LoggerMessage(
        EventId = 10010,
        Level = LogLevel.Warning,
        Message = "No recursor responded to {Count} DNS queries. Set the log level to debug to see the reasons"
    )]
    private static partial void LogUnanswered(ILogger logger, long count);
}
