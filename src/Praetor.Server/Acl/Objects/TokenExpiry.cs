using Microsoft.Extensions.Logging;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Server.Commands;
using Praetor.Server.Leadership;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// Deletes expired tokens: local ones in every datacenter, global ones in the primary. It needs no timer, since an
/// expired token is refused also before it is deleted: each round of this task of the leader looks at the token that
/// expires first.
/// </summary>
internal sealed partial class TokenExpiry(
    Proposals proposals,
    StateStore store,
    ServerSettings settings,
    TimeProvider time,
    ILogger<TokenExpiry> logger
)
{
    /// <summary>How many IDs one entry deletes, as in Consul: 160 kB. Further tokens wait for the next round.</summary>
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

    [LoggerMessage(
        EventId = 5815,
        Level = LogLevel.Information,
        Message = "deleted expired ACL tokens: amount={Amount}"
    )]
    private static partial void LogDeleted(ILogger logger, int amount);

    [LoggerMessage(
        EventId = 5816,
        Level = LogLevel.Warning,
        Message = "could not delete expired ACL tokens, will retry: error={Error}"
    )]
    private static partial void LogFailed(ILogger logger, string error);
}
