using Microsoft.Extensions.Logging;

namespace Praetor.Server.PeerStreams;

/// <summary>
/// The log messages of peering streams. Texts from a peer must first pass through
/// <see cref="StreamOutcome.Printable"/>.
/// </summary>
internal static partial class StreamLog
{
    [LoggerMessage(LogLevel.Information, "peering stream connected: peer={Peer}")]
    public static partial void LogConnected(this ILogger logger, string peer);

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception in the stream of a peering; this is a bug, please report it: peer={Peer}"
    )]
    public static partial void LogUnexpected(this ILogger logger, string peer, Exception unexpected);

    [LoggerMessage(
        LogLevel.Error,
        "a resource is too long for the stream and was not sent, so the peer keeps what it had; split the service or export fewer: peer={Peer} resource={Resource} bytes_max={BytesMax}"
    )]
    public static partial void LogTooLong(this ILogger logger, string peer, string resource, int bytesMax);

    [LoggerMessage(
        LogLevel.Warning,
        "rejected a resource from a peer. The previously imported data stays in use: peer={Peer} error={Error}"
    )]
    public static partial void LogRejected(this ILogger logger, string peer, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "a peer rejected an exported resource. The resource will be sent again when it changes: peer={Peer} error={Error}"
    )]
    public static partial void LogRejectedByPeer(this ILogger logger, string peer, string error);

    [LoggerMessage(
        LogLevel.Warning,
        "rejected a peering stream. If it came from the real peer, establish the peering with a new token: peer={Peer} error={Error}"
    )]
    public static partial void LogDialerRejected(this ILogger logger, string peer, string error);

    [LoggerMessage("peering stream is not connected: peer={Peer} reason={Reason}")]
    public static partial void LogEnded(this ILogger logger, LogLevel level, string peer, string reason);
}
