using Microsoft.Extensions.Logging;
using Praetor.Foundation.Wire;
using Praetor.Gossip.Serf;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rotation;
using Praetor.Model.Rpc;
using Praetor.Server.Acl;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Machines;
using Praetor.Server.Requests;
using Praetor.State;
using Praetor.State.Operations;

namespace Praetor.Server.Rotation;

/// <summary>Deletes all ACL tokens from before a time, and replaces the secret with which the servers call each other.</summary>
internal sealed partial class RevokeOlderHandler(
    StateStore store,
    Proposals proposals,
    Revocations revocations,
    ServerDirectory servers,
    ServerSettings settings,
    ServerSeams seams
)
{
    // About 20 KB in one log entry, which delays no other write.
    private const int DeletionsPerEntry = 512;

    private readonly ILogger _logger = seams.Loggers.CreateLogger<RevokeOlderHandler>();

    /// <summary>A client that disconnects does not interrupt the deletions, because the handler is serialized.</summary>
    public void AddTo(AclMethodTable table) =>
        table.Add(
            RotationMethods.RevokeOlderTokens,
            ServedBy.Leader,
            table.Serialize<RevokeOlderRequest, OlderTokens>(RevokeAsync)
        );

    private async ValueTask<RpcResult<OlderTokens>> RevokeAsync(
        RevokeOlderRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        var state = store.View();
        if ((caller.AuthorizeAclWrite() ?? ValidateTime(request.Before, caller, state)) is { } rejection)
        {
            return rejection;
        }

        var older = TokenCutoff.ListOlder(state, request.Before, settings.IsPrimary).ToList();
        var listed = Describe(older, request.Before, state);
        if (!request.Apply || (older.Count == 0 && TokenCutoff.Read(state) >= request.Before))
        {
            return new OlderTokens { Tokens = listed };
        }

        if (!request.Force && listed is [{ UsedBy.Length: > 0 } used, ..])
        {
            return RpcError.Invalid(
                $"Nothing was changed, because an older token is still used by {used.UsedBy}. To list all such tokens, "
                    + "run the command without -apply. Replace those tokens, or pass -force"
            );
        }

        // The time is stored last, so that a snapshot with this time has none of the old secrets.
        var error =
            servers.ValidateSettingsWrite()
            ?? await DeleteAsync(older, caller.Author, cancellationToken)
            ?? await ReplaceServerSecretAsync(cancellationToken)
            ?? await StoreCutoffAsync(request.Before, caller.Author, cancellationToken);
        if (error is not null)
        {
            return error;
        }

        LogRevoked(_logger, request.Before, older.Count);
        return new OlderTokens { Tokens = listed, Applied = true };
    }

    private RpcError? ValidateTime(GoTime before, Caller caller, StateView state)
    {
        var now = GoTime.From(seams.Time.GetUtcNow());
        if (before.IsZero || before > now)
        {
            return RpcError.Invalid($"the time must be in the past. The leader's clock shows {now}");
        }

        return state.AclTokenBySecret(caller.Token)?.CreateTime < before
            ? RpcError.Invalid(
                $"your own ACL token is from before {before}. Create a new management token, and use that token"
            )
            : null;
    }

    private List<OlderToken> Describe(List<AclToken> older, GoTime before, StateView state)
    {
        var alive = seams.Lan.View.Members.Where(static it => it.Status == MemberStatus.Alive);
        var uses = TokenUses.Find(state, before, alive.Select(static it => it.Name), settings);
        return
        [
            .. older
                .Select(it => new OlderToken
                {
                    AccessorID = it.AccessorID,
                    Description = it.Description,
                    UsedBy = uses.GetValueOrDefault(it.AccessorID, ""),
                })
                .OrderBy(static it => it.UsedBy.Length == 0),
        ];
    }

    private async ValueTask<RpcError?> DeleteAsync(
        List<AclToken> older,
        CommandAuthor author,
        CancellationToken cancellationToken
    )
    {
        foreach (var batch in older.Chunk(DeletionsPerEntry))
        {
            foreach (var token in batch)
            {
                if (await revocations.RecordAsync(token, cancellationToken) is { } unrecorded)
                {
                    return unrecorded;
                }
            }

            // A node or an instance may have got a new token under the same accessor ID meanwhile.
            var state = store.View();
            var same = batch.Where(it => state.AclTokenByAccessor(it.AccessorID)?.SecretID == it.SecretID);
            var entry = new AclTokenDeleteEntry { TokenIDs = [.. same.Select(static it => it.AccessorID)] };
            if (await proposals.WriteAsync(MessageType.AclTokenDelete, entry, author, cancellationToken) is { } error)
            {
                return error;
            }
        }

        return null;
    }

    private ValueTask<RpcError?> ReplaceServerSecretAsync(CancellationToken cancellationToken) =>
        proposals.WriteBetweenRestoresAsync(
            new()
            {
                Op = "upsert",
                Entry = new() { Key = FeatureFlags.ManagementSecret, Value = seams.Ids.NewUuid() },
            },
            CommandAuthor.None,
            cancellationToken
        );

    /// <summary>An earlier time must not weaken the guard against restores.</summary>
    private async ValueTask<RpcError?> StoreCutoffAsync(
        GoTime before,
        CommandAuthor author,
        CancellationToken cancellationToken
    ) =>
        TokenCutoff.Read(store.View()) >= before
            ? null
            : await proposals.WriteBetweenRestoresAsync(TokenCutoff.BuildCommand(before), author, cancellationToken);

    [LoggerMessage(
        LogLevel.Information,
        "Revoked the older ACL tokens, and replaced the servers' own secret: before={Before} count={Count}"
    )]
    private static partial void LogRevoked(ILogger logger, GoTime before, int count);
}
