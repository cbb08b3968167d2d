using Praetor.Consensus.Driver;
using Praetor.Consensus.Log;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.State;

namespace Praetor.Server.Acl.Resolution;

/// <summary>
/// Tracks the tokens, roles, policies and auth methods that the log changes after the snapshot from which this server
/// started. Until a leader confirms the log, the state is that snapshot, which may contain tokens that were revoked
/// days ago. The server serves no reads meanwhile, but it still resolves tokens for the requests that an operator needs
/// in an outage: a stale snapshot, the Raft configuration and the agent's endpoints. Thread-safe after
/// <see cref="Load"/>.
/// </summary>
internal sealed class UnappliedChanges(RaftNode raft, ServerSettings settings)
{
    // Null once the log is applied.
    private volatile HashSet<string>? _changed;

    /// <summary>Call this after the Raft node has started, and before its loop runs.</summary>
    public void Load()
    {
        // Without a snapshot the state has no token.
        if (!settings.Acl.Enabled || raft.Applied == default)
        {
            return;
        }

        var changed = new HashSet<string>(NameCase.Comparer);
        foreach (var entry in raft.UnappliedEntries())
        {
            // An entry with extensions is a chunk of a large command, and cannot be decoded alone.
            if (entry is { Type: LogEntryType.Command, Extensions.IsEmpty: true, Data.Span: [var type, .. var record] })
            {
                changed.UnionWith(ChangedBy((MessageType)(type & ~Command.IgnoreUnknownFlag), record) ?? []);
            }
        }

        _changed = changed.Count > 0 ? changed : null;
    }

    /// <summary>Whether an unapplied log entry may have revoked the token's permissions.</summary>
    public bool Affect(AclToken token, StateView view)
    {
        if (_changed is not { } changed)
        {
            return false;
        }

        if (raft.HasCaughtUp)
        {
            _changed = null;
            return false;
        }

        return changed.Contains(token.AccessorID)
            || changed.Contains(token.AuthMethod)
            || (token.Roles ?? []).Any(link => changed.Contains(link.ID))
            || AclLinks.ListPolicyIds(token, view).Any(changed.Contains);
    }

    private static IEnumerable<string>? ChangedBy(MessageType type, ReadOnlySpan<byte> record) =>
        type switch
        {
            MessageType.AclTokenSet => WireRecords.Decode<AclTokenSetEntry>(record).Tokens?.Select(it => it.AccessorID),
            MessageType.AclRoleSet => WireRecords.Decode<AclRoleSetEntry>(record).Roles?.Select(it => it.ID),
            MessageType.AclPolicySet => WireRecords.Decode<AclPolicySetEntry>(record).Policies?.Select(it => it.ID),
            MessageType.AclTokenDelete => WireRecords.Decode<AclTokenDeleteEntry>(record).TokenIDs,
            MessageType.AclRoleDelete => WireRecords.Decode<AclRoleDeleteEntry>(record).RoleIDs,
            MessageType.AclPolicyDelete => WireRecords.Decode<AclPolicyDeleteEntry>(record).PolicyIDs,
            MessageType.AclAuthMethodDelete => WireRecords.Decode<AclAuthMethodDeleteEntry>(record).AuthMethodNames,
            _ => null,
        };
}
