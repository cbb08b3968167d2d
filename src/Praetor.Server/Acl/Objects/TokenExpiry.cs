using Microsoft.Extensions.Logging;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// The leader task that deletes expired local tokens, and in the primary datacenter also global tokens. Each round
/// checks the tokens that expire first. No timer is needed, because an expired token is rejected even before its
/// deletion.
/// </summary>
internal sealed partial class TokenExpiry(
    Proposals proposals,
    StateStore store,
    ServerSettings settings,
    TimeProvider time,
    ILogger<TokenExpiry> logger
)
{
    /// <summary>
    /// As in Consul, one log entry deletes at most this many tokens (160 kB of IDs). Further tokens wait for the next
    /// round.
    /// </summary>
    public const int BatchMax = 4096;

    public void AddTo(LeaderTasks tasks) => tasks.AddRounds(RoundAsync);

    private async ValueTask RoundAsync(CancellationToken cancellationToken)
    {
        if (!settings.Acl.Enabled)
        {
            return;
        }

        string[] expired =
        [
            .. Expired(isLocal: true).Concat(settings.IsPrimary ? Expired(isLocal: false) : []).Take(BatchMax),
        ];
        if (expired is [])
        {
            return;
        }

        if (
            await proposals.WriteAsync(
                MessageType.AclTokenDelete,
                new AclTokenDeleteEntry { TokenIDs = expired },
                CommandAuthor.None,
                cancellationToken
            ) is
            { } error
        )
        {
            LogFailed(logger, error.Text);
        }
        else
        {
            LogDeleted(logger, expired.Length);
        }
    }

    private IEnumerable<string> Expired(bool isLocal) =>
        store
            .View()
            .AclTokensByExpiration(isLocal)
            .TakeWhile(token => token.IsExpired(time.GetUtcNow()))
            .Select(token => token.AccessorID);

    [LoggerMessage(LogLevel.Information, "deleted expired ACL tokens: amount={Amount}")]
    private static partial void LogDeleted(ILogger logger, int amount);

    [LoggerMessage(LogLevel.Warning, "could not delete expired ACL tokens, will retry: error={Error}")]
    private static partial void LogFailed(ILogger logger, string error);
}
