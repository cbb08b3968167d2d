using Praetor.Acl.Tokens;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.State;

namespace Praetor.Server.Rotation;

/// <summary>The time before which <c>revoke-older</c> has deleted all tokens, and its guard against restores. Pure.</summary>
internal static class TokenCutoff
{
    public const string MetadataKey = "praetor-tokens-revoked-before";

    /// <summary>Null if the command has never run.</summary>
    public static GoTime? Read(StateView state) =>
        GoTime.TryParse(state.SystemMetadata(null, MetadataKey).Value?.Value ?? "", out var time) ? time : null;

    public static SystemMetadataRequest BuildCommand(GoTime before) =>
        new()
        {
            Op = "upsert",
            Entry = new() { Key = MetadataKey, Value = before.ToString() },
        };

    /// <summary>A secondary datacenter only copies the global tokens, so the primary datacenter deletes those.</summary>
    public static IEnumerable<AclToken> ListOlder(StateView state, GoTime before, bool isPrimary) =>
        state
            .AclTokens()
            .Where(it =>
                it.CreateTime < before && it.AccessorID != AnonymousToken.AccessorId && (isPrimary || it.Local)
            );

    /// <summary>
    /// A snapshot with the current time can still have older tokens, if it was taken after a restore that allowed them.
    /// </summary>
    public static RpcError? ValidateRestore(StateView snapshot, StateView current, bool isPrimary) =>
        Read(current) is { } cutoff && (!(Read(snapshot) >= cutoff) || ListOlder(snapshot, cutoff, isPrimary).Any())
            ? RpcError.Invalid(
                $"The snapshot was not restored, because it would bring back ACL tokens from before {cutoff}, which an "
                    + "operator has revoked. Choose a later backup, or pass -allow-revoked-tokens and then repeat "
                    + "docs/howto/an-administrator-has-left.md"
            )
            : null;
}
