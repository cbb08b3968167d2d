using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using Microsoft.Extensions.Logging;
using Praetor.Dns.Listeners;
using Praetor.Dns.Messages;
using Praetor.Foundation.Logging;

namespace Praetor.Dns.Recursion;

/// <summary>
/// Forwards queries to the recursors, the upstream DNS servers. Each query has its own socket, so a slow recursor
/// delays no other query, and an attacker must guess the port as well as the ID (RFC 5452). Thread-safe.
/// </summary>
internal sealed partial class Recursors(DnsSeams seams)
{
    // Each running query holds a socket and a buffer of over 64 KiB. Further queries fail at once.
    internal const int RunningMax = 512;

    private static readonly TimeSpan LogEvery = TimeSpan.FromSeconds(10);

    private readonly ILogger _logger = seams.Loggers.CreateLogger<Recursors>();

    private readonly RateLimitedLog _unanswered = new(seams.Time, LogEvery);
    private int _running;

    /// <summary>
    /// Tries the recursors in turn, and returns the first NOERROR or NXDOMAIN response, with the query's ID. Returns
    /// null if there is no such response, or if too many queries are running.
    /// </summary>
    /// <param name="question">The complete query message.</param>
    /// <param name="transport">How it is sent.</param>
    /// <param name="settings">Provide the recursors and their timeout.</param>
    /// <param name="cancellationToken">Cancels the query.</param>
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
                    if (await AskAsync(server, question, transport, settings, cancellationToken) is { } response)
                    {
                        return response;
                    }
                }
            }
        }
        finally
        {
            Interlocked.Decrement(ref _running);
        }

        ReportUnanswered();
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
        // Use a random ID. The client knows its own ID, and could use it to forge a response.
        RandomNumberGenerator.Fill(sent.AsSpan(0, sizeof(ushort)));
        try
        {
            var response = await RecursorExchange.AskAsync(server, sent, transport, seams.Descriptors, ended.Token);
            var code = ReplyMessage.ReadCode(response);
            if (code is ResponseCode.NoError or ResponseCode.NameError)
            {
                question.AsSpan(0, sizeof(ushort)).CopyTo(response);
                return response;
            }

            LogRejected(_logger, server, code);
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

    private void ReportUnanswered()
    {
        if (_unanswered.IsDue(out var suppressed))
        {
            LogUnanswered(_logger, suppressed + 1);
        }
    }

    [LoggerMessage(LogLevel.Debug, "Recursor {Server} responded with {Code}")]
    private static partial void LogRejected(ILogger logger, EndPoint server, ResponseCode code);

    [LoggerMessage(LogLevel.Debug, "Recursor {Server} did not respond within {Timeout}")]
    private static partial void LogTimedOut(ILogger logger, EndPoint server, TimeSpan timeout);

    [LoggerMessage(LogLevel.Debug, "Failed to query recursor {Server}: {Reason}")]
    private static partial void LogFailed(ILogger logger, EndPoint server, string reason);

    [LoggerMessage(
        LogLevel.Warning,
        "No recursor responded to {Count} DNS queries. Set the log level to debug to see the reasons"
    )]
    private static partial void LogUnanswered(ILogger logger, long count);
}
