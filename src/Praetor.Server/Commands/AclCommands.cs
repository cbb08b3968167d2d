using Praetor.Foundation;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.State;

namespace Praetor.Server.Commands;

/// <summary>Applies ACL commands. The list of records in a command is applied atomically.</summary>
internal static class AclCommands
{
    public static WriteOutcome Apply(StateTransaction transaction, MessageType type, ReadOnlySpan<byte> record)
    {
        switch (type)
        {
            case MessageType.AclBootstrap:
                var bootstrap = WireRecords.Decode<AclBootstrapEntry>(record);
                return transaction.BootstrapAcl(bootstrap.Token, bootstrap.ResetIndex);
            case MessageType.AclTokenSet:
                var tokens = WireRecords.Decode<AclTokenSetEntry>(record);
                return tokens.Tokens is [var only]
                    ? OrConflict(transaction.SetAclToken(only, tokens))
                    : Each(tokens.Tokens, token => transaction.SetAclToken(token, tokens));
            case MessageType.AclRoleSet:
                var roles = WireRecords.Decode<AclRoleSetEntry>(record);
                return Each(roles.Roles, role => transaction.SetAclRole(role, roles.AllowMissingLinks));
            case MessageType.AclPolicySet:
                return Each(WireRecords.Decode<AclPolicySetEntry>(record).Policies, transaction.SetAclPolicy);
            case MessageType.AclBindingRuleSet:
                return Each(
                    WireRecords.Decode<AclBindingRuleSetEntry>(record).BindingRules,
                    transaction.SetAclBindingRule
                );
            case MessageType.AclAuthMethodSet:
                return Each(
                    WireRecords.Decode<AclAuthMethodSetEntry>(record).AuthMethods,
                    transaction.SetAclAuthMethod
                );
            case MessageType.AclTokenDelete:
                return Each(WireRecords.Decode<AclTokenDeleteEntry>(record).TokenIDs, transaction.DeleteAclToken);
            case MessageType.AclPolicyDelete:
                return Each(WireRecords.Decode<AclPolicyDeleteEntry>(record).PolicyIDs, transaction.DeleteAclPolicy);
            case MessageType.AclRoleDelete:
                return Each(WireRecords.Decode<AclRoleDeleteEntry>(record).RoleIDs, transaction.DeleteAclRole);
            case MessageType.AclBindingRuleDelete:
                return Each(
                    WireRecords.Decode<AclBindingRuleDeleteEntry>(record).BindingRuleIDs,
                    transaction.DeleteAclBindingRule
                );
            case MessageType.AclAuthMethodDelete:
                return Each(
                    WireRecords.Decode<AclAuthMethodDeleteEntry>(record).AuthMethodNames,
                    transaction.DeleteAclAuthMethod
                );
            default:
                throw new InvariantException($"{type} is no command of access control.");
        }
    }

    private static WriteOutcome OrConflict(WriteOutcome outcome) =>
        outcome == WriteOutcome.NotDone ? WriteOutcome.Rejected(AclErrors.TokenConflict) : outcome;

    private static WriteOutcome Each<T>(IReadOnlyList<T>? items, Action<T> apply) =>
        Each(
            items,
            item =>
            {
                apply(item);
                return WriteOutcome.Done;
            }
        );

    private static WriteOutcome Each<T>(IReadOnlyList<T>? items, Func<T, WriteOutcome> apply)
    {
        foreach (var item in items ?? [])
        {
            if (apply(item) is { IsRejected: true } rejected)
            {
                return rejected;
            }
        }

        return WriteOutcome.Done;
    }
}
