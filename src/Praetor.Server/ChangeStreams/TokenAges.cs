using Praetor.Acl.Authorizer;
using Praetor.Model.Acl;
using Praetor.Server.Acl.Objects;
using Praetor.State;

namespace Praetor.Server.ChangeStreams;

/// <summary>
/// Finds the index from which a token has had its present permissions. A client can construct any cursor, so the
/// history before that index would show values that the token was never allowed to read. Thread-safe.
/// </summary>
internal sealed class TokenAges(StateStore store)
{
    // Takes about 2 MiB. When the limit is reached, the streams of the remembered tokens get one more reset.
    private const int RememberedMax = 16_384;

    // Guards the field below.
    private readonly Lock _gate = new();
    private readonly Dictionary<(string Accessor, ulong ModifyIndex, ulong Rules), ulong> _firstSeen = [];

    /// <param name="permissions">The token's present permissions.</param>
    /// <param name="index">The index that the history of this server has reached.</param>
    public ulong FindGrantIndex(Authorizer permissions, ulong index)
    {
        if (permissions.Token is not { } token)
        {
            return 0;
        }

        return FindLastChange(token, store.View())
            ?? Remember((token.AccessorID, token.ModifyIndex, permissions.RulesHash), index);
    }

    /// <summary>
    /// Returns null if this datacenter's state does not show the last change. The token may exist only in the primary
    /// datacenter, whose indexes differ, or the deletion of a policy may have removed a deny rule.
    /// </summary>
    private static ulong? FindLastChange(AclToken token, StateView view)
    {
        if (view.AclTokenBySecret(token.SecretID)?.ModifyIndex != token.ModifyIndex)
        {
            return null;
        }

        List<ulong?> changes =
        [
            token.ModifyIndex,
            .. (token.Roles ?? []).Select(link => view.AclRoleById(link.ID)?.ModifyIndex),
            .. AclLinks.ListPolicyIds(token, view).Select(id => view.AclPolicyById(id)?.ModifyIndex),
        ];
        return changes.Contains(null) ? null : changes.Max();
    }

    /// <summary>Returns the index at which this server first saw the token with these rules.</summary>
    private ulong Remember((string, ulong, ulong) token, ulong index)
    {
        lock (_gate)
        {
            if (_firstSeen.TryGetValue(token, out var first))
            {
                return first;
            }

            if (_firstSeen.Count == RememberedMax)
            {
                _firstSeen.Clear();
            }

            return _firstSeen[token] = index;
        }
    }
}
