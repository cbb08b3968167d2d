using Praetor.Foundation.Ids;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Acl.Objects;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Login;

/// <summary>Reads and writes of binding rules.</summary>
internal sealed class BindingRuleHandlers(
    Proposals proposals,
    BlockingQuery queries,
    StateStore store,
    Validators validators,
    IIdSource ids
)
{
    private const string Table = "acl binding rule";

    public void AddTo(LoginMethodTable table)
    {
        table.Add(AclMethods.BindingRuleRead, ReadAsync);
        table.Add(AclMethods.BindingRuleList, ListAsync);
        table.AddSerialized(AclMethods.BindingRuleSet, SetAsync);
        table.AddSerialized(AclMethods.BindingRuleDelete, DeleteAsync);
    }

    private ValueTask<RpcResult<AclBindingRuleReply>> ReadAsync(
        AclBindingRuleReadRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclBindingRuleReply>(
            request,
            caller,
            UuidText.ValidateLookup(request.BindingRuleID, Table),
            (view, watch, _) =>
                new AclBindingRuleReply
                {
                    Index = view.AclBindingRulesIndex,
                    BindingRule = view.AclBindingRule(request.BindingRuleID, watch),
                },
            cancellationToken
        );

    private ValueTask<RpcResult<AclBindingRuleListReply>> ListAsync(
        AclBindingRuleListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclBindingRuleListReply>(
            request,
            caller,
            fault: null,
            (view, watch, _) =>
                new AclBindingRuleListReply
                {
                    Index = view.AclBindingRulesIndex,
                    BindingRules =
                        request.AuthMethod.Length > 0
                            ? view.ListAclBindingRules(request.AuthMethod, watch)
                            : view.AclBindingRules(watch),
                },
            cancellationToken
        );

    private async ValueTask<RpcResult<AclBindingRule>> SetAsync(
        AclBindingRuleSetRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.AuthorizeAclWrite() is { } denial)
        {
            return denial;
        }

        if (!Decide(request.BindingRule, store.View()).TryGet(out var rule, out var rejection))
        {
            return rejection;
        }

        var entry = new AclBindingRuleSetEntry { BindingRules = [rule] };
        return await proposals.WriteAsync(MessageType.AclBindingRuleSet, entry, caller.Author, cancellationToken)
            ?? RpcResult.Success(store.View().AclBindingRule(rule.ID) ?? rule);
    }

    /// <summary>Validates the rule, and completes it for the Raft log.</summary>
    private RpcResult<AclBindingRule> Decide(AclBindingRule rule, StateView view)
    {
        var present = view.AclBindingRule(rule.ID);
        var name = present?.AuthMethod ?? rule.AuthMethod;
        if (rule.ID.Length > 0 && !UuidText.IsValid(rule.ID))
        {
            return RpcError.Invalid("Binding Rule ID invalid UUID");
        }

        if (rule.ID.Length > 0 && present is null)
        {
            return RpcError.Invalid($"cannot find binding rule {rule.ID}");
        }

        if (rule.AuthMethod.Length > 0 && rule.AuthMethod != name)
        {
            return RpcError.Invalid("the AuthMethod field of an Binding Rule is immutable");
        }

        if (name.Length == 0)
        {
            return RpcError.Invalid("Invalid Binding Rule: no AuthMethod is set");
        }

        if (view.AclAuthMethod(name) is not { } method)
        {
            return RpcError.Invalid($"cannot find auth method with name {GoQuote.Quote(name)}");
        }

        if (Bindings.Validate(rule, validators.Get(method).EmptyIdentity) is { } fault)
        {
            return RpcError.Invalid(fault);
        }

        return rule with
        {
            ID = present?.ID ?? ids.NewUuid(),
            AuthMethod = name,
        };
    }

    private async ValueTask<RpcResult<bool>> DeleteAsync(
        AclBindingRuleDeleteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.AuthorizeAclWrite(UuidText.ValidateLookup(request.BindingRuleID, Table)) is { } rejection)
        {
            return rejection;
        }

        if (store.View().AclBindingRule(request.BindingRuleID) is not { } rule)
        {
            return AclErrors.Missing("binding rule");
        }

        var entry = new AclBindingRuleDeleteEntry { BindingRuleIDs = [rule.ID] };
        return await proposals.WriteAsync(MessageType.AclBindingRuleDelete, entry, caller.Author, cancellationToken)
            ?? RpcResult.Success(true);
    }
}
