using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Gossip.Serf;
using Praetor.Gossip.Swim;

namespace Praetor.Gossip.Pool;

internal sealed partial class PoolLoop
{
    private void Log(SerfEvent happened)
    {
        switch (happened)
        {
            case SerfEvent.Member { Change: MemberChange.Joined } member:
                LogMemberJoined(_logger, _options.Pool, member.Who.Name, member.Who.Address);
                break;
            case SerfEvent.Member { Change: MemberChange.Left } member:
                LogMemberLeft(_logger, _options.Pool, member.Who.Name, member.Who.Address);
                break;
            case SerfEvent.Member { Change: MemberChange.Failed } member:
                LogMemberFailed(_logger, _options.Pool, member.Who.Name, member.Who.Address);
                break;
            case SerfEvent.Member { Change: MemberChange.Reaped } member:
                LogMemberReaped(_logger, _options.Pool, member.Who.Name);
                break;
        }
    }

    private void Log(SwimNotice notice)
    {
        switch (notice.Kind)
        {
            case SwimNoticeKind.Suspected:
                LogSuspected(_logger, _options.Pool, notice.Node);
                break;
            case SwimNoticeKind.DeclaredDead:
                LogDeclaredDead(_logger, _options.Pool, notice.Node, notice.Detail);
                break;
            case SwimNoticeKind.Refuted when notice.Node.Length == 0:
                LogRefutedOldState(_logger, _options.Pool, notice.Detail);
                break;
            case SwimNoticeKind.Refuted:
                LogRefuted(_logger, _options.Pool, notice.Detail, notice.Node);
                break;
            case SwimNoticeKind.OnlyStreamsPass:
                LogOnlyStreamsPass(_logger, _options.Pool, notice.Node);
                break;
            case SwimNoticeKind.NameConflict:
                LogNameConflict(_logger, _options.Pool, notice.Node, notice.Detail);
                break;
            case SwimNoticeKind.IdConflict:
                LogIdConflict(_logger, _options.Pool, notice.Node, notice.Detail);
                break;
            case SwimNoticeKind.MergeRejected:
                LogMergeRejected(_logger, _options.Pool, notice.Detail);
                break;
            case SwimNoticeKind.TooManyNodes:
                LogTooManyNodes(_logger, _options.Pool, notice.Node);
                break;
        }
    }

    [LoggerMessage(LogLevel.Information, "serf: {Pool}: EventMemberJoin: {Member} {Address}")]
    private static partial void LogMemberJoined(ILogger logger, string pool, string member, IPAddress address);

    [LoggerMessage(LogLevel.Information, "serf: {Pool}: EventMemberLeave: {Member} {Address}")]
    private static partial void LogMemberLeft(ILogger logger, string pool, string member, IPAddress address);

    [LoggerMessage(LogLevel.Information, "serf: {Pool}: EventMemberFailed: {Member} {Address}")]
    private static partial void LogMemberFailed(ILogger logger, string pool, string member, IPAddress address);

    [LoggerMessage(LogLevel.Information, "serf: {Pool}: EventMemberReap: {Member}")]
    private static partial void LogMemberReaped(ILogger logger, string pool, string member);

    [LoggerMessage(LogLevel.Debug, "memberlist: {Pool}: suspect {Member}: no acks received")]
    private static partial void LogSuspected(ILogger logger, string pool, string member);

    [LoggerMessage(
        LogLevel.Information,
        "memberlist: {Pool}: {Member} has failed: suspicion timeout reached ({Detail})"
    )]
    private static partial void LogDeclaredDead(ILogger logger, string pool, string member, string detail);

    [LoggerMessage(
        LogLevel.Warning,
        "memberlist: {Pool}: Refuting {Claim} (from: {Member}). "
            + "Packets between that member and this agent are being lost, or one of the two hosts is overloaded"
    )]
    private static partial void LogRefuted(ILogger logger, string pool, string claim, string member);

    [LoggerMessage(
        LogLevel.Warning,
        "memberlist: {Pool}: Refuting {Claim} about this agent in another member's state. "
            + "This is normal after a restart or a network partition"
    )]
    private static partial void LogRefutedOldState(ILogger logger, string pool, string claim);

    [LoggerMessage(
        LogLevel.Warning,
        "memberlist: {Pool}: {Member} responds over TCP but not over UDP. "
            + "Check that the firewall allows both protocols on its gossip port"
    )]
    private static partial void LogOnlyStreamsPass(ILogger logger, string pool, string member);

    [LoggerMessage(
        LogLevel.Warning,
        "memberlist: {Pool}: {Member} does not respond to gossip packets, so the agent reopens the connection. "
            + "A mesh gateway may be unresponsive"
    )]
    private static partial void LogTunnelReplaced(ILogger logger, string pool, string member);

    [LoggerMessage(
        LogLevel.Error,
        "memberlist: {Pool}: two members use the name {Member} ({Detail}); change the node_name of one of them. "
            + "If one is a copy of a server, see \"The cluster has two histories\" in docs/howto/recover-a-cluster.md instead"
    )]
    private static partial void LogNameConflict(ILogger logger, string pool, string member, string detail);

    [LoggerMessage(LogLevel.Warning, "memberlist: {Pool}: a push/pull sync was rejected: {Reason}")]
    private static partial void LogMergeRejected(ILogger logger, string pool, string reason);

    [LoggerMessage(LogLevel.Error, "memberlist: {Pool}: the member list is full; {Member} is not added")]
    private static partial void LogTooManyNodes(ILogger logger, string pool, string member);

    [LoggerMessage(
        LogLevel.Error,
        "serf: {Pool}: an event was dropped because the event queue is full ({Before} similar messages suppressed)"
    )]
    private static partial void LogEventsLost(ILogger logger, string pool, long before);

    [LoggerMessage(
        LogLevel.Warning,
        "memberlist: {Pool}: Member '{Member}' has conflicting node ID {Detail}, and is not admitted. "
            + "If its host was cloned from another node, stop its agent and delete its data directory"
    )]
    private static partial void LogIdConflict(ILogger logger, string pool, string member, string detail);
}
