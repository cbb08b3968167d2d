using Praetor.Acl.Rules;
using Praetor.Foundation.Ids;
using Praetor.Model.Acl;
using Praetor.Model.Operations;
using Praetor.Model.Rpc;
using Praetor.Server.Commands;
using Praetor.Server.Queries;
using Praetor.Server.Requests;
using Praetor.State;

namespace Praetor.Server.Acl.Objects;

/// <summary>
/// Reads and writes of policies. All writes go to the primary datacenter, from which the others replicate.
/// </summary>
internal sealed class PolicyHandlers(Proposals proposals, BlockingQuery queries, StateStore store, IIdSource ids)
{
    public void AddTo(AclMethodTable table)
    {
        table.Add(AclMethods.PolicyRead, ServedBy.Leader, ReadAsync);
        table.Add(AclMethods.PolicyBatchRead, ServedBy.Leader, BatchReadAsync);
        table.Add(AclMethods.PolicyList, ServedBy.Leader, ListAsync);
        table.Add(
            AclMethods.PolicySet,
            ServedBy.Leader,
            table.Serialize<AclPolicySetRequest, AclPolicy>(SetAsync),
            inPrimary: static _ => true
        );
        table.Add(
            AclMethods.PolicyDelete,
            ServedBy.Leader,
            table.Serialize<AclPolicyDeleteRequest, string>(DeleteAsync),
            inPrimary: static _ => true
        );
    }

    private ValueTask<RpcResult<AclPolicyReply>> ReadAsync(
        AclPolicyReadRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclPolicyReply>(
            request,
            caller,
            request.PolicyID.Length > 0 ? UuidText.ValidateLookup(request.PolicyID, "acl policy") : null,
            (view, watch, _) =>
            {
                var policy =
                    request.PolicyID.Length > 0
                        ? view.AclPolicyById(request.PolicyID, watch)
                        : view.AclPolicyByName(request.PolicyName, watch);
                return new AclPolicyReply { Index = view.AclPoliciesIndex, Policy = policy };
            },
            cancellationToken
        );

    private ValueTask<RpcResult<AclPolicyBatchReply>> BatchReadAsync(
        AclPolicyBatchRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclPolicyBatchReply>(
            request,
            caller,
            fault: null,
            (view, watch, _) =>
                new AclPolicyBatchReply
                {
                    Index = view.AclPoliciesIndex,
                    Policies = AclSteps.Existing(request.PolicyIDs, id => view.AclPolicyById(id, watch)),
                },
            cancellationToken
        );

    private ValueTask<RpcResult<AclPolicyListReply>> ListAsync(
        AclListRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        queries.ReadAclAsync<AclPolicyListReply>(
            request,
            caller,
            fault: null,
            static (view, watch, _) =>
                new AclPolicyListReply
                {
                    Index = view.AclPoliciesIndex,
                    Policies = [.. view.AclPolicies(watch).Select(ToStub)],
                },
            cancellationToken
        );

    private static AclPolicyStub ToStub(AclPolicy policy) =>
        new()
        {
            ID = policy.ID,
            Name = policy.Name,
            Description = policy.Description,
            Datacenters = policy.Datacenters,
            Hash = policy.Hash,
            CreateIndex = policy.CreateIndex,
            ModifyIndex = policy.ModifyIndex,
        };

    private ValueTask<RpcResult<AclPolicy>> SetAsync(
        AclPolicySetRequest request,
        Caller caller,
        CancellationToken cancellationToken
    ) =>
        AclSteps.SetAsync(
            caller,
            () => Decide(request.Policy, store.View()),
            policy =>
                proposals.WriteAsync(
                    MessageType.AclPolicySet,
                    new AclPolicySetEntry { Policies = [policy] },
                    caller.Author,
                    cancellationToken
                ),
            policy => store.View().AclPolicyById(policy.ID)
        );

    /// <summary>Validates the policy, and completes it for the Raft log.</summary>
    private RpcResult<AclPolicy> Decide(AclPolicy policy, StateView view)
    {
        if (policy.Name.Length == 0)
        {
            return RpcError.Invalid("Invalid Policy: no Name is set");
        }

        if (policy.Name != FindBuiltin(policy)?.Name && ObjectNames.ValidatePolicy(policy.Name) is { } invalid)
        {
            return RpcError.Invalid($"Invalid Policy: invalid Name. {invalid}");
        }

        var present = view.AclPolicyById(policy.ID);
        var named = view.AclPolicyByName(policy.Name);
        var fault =
            AclSteps.ValidateIdOrName("Policy", (policy.ID, policy.Name), present?.ID, named?.ID)
            ?? ValidateRules(policy, present?.Rules);
        return fault is null ? (policy with { ID = present?.ID ?? ids.NewUuid() }).Hashed() : RpcError.Invalid(fault);
    }

    private static string? ValidateRules(AclPolicy policy, string? presentRules) =>
        FindBuiltin(policy)?.Name switch
        {
            { } name when policy.Datacenters is [_, ..] =>
                $"Changing the Datacenters of the {name} policy is not permitted",
            { } name when policy.Rules != presentRules =>
                $"Changing the Rules for the builtin {name} policy is not permitted",
            _ => PolicyParser.ValidateNew(policy.Rules),
        };

    private static AclPolicy? FindBuiltin(AclPolicy policy) =>
        AclInitialisation.Policies.FirstOrDefault(builtin => builtin.ID == policy.ID);

    private async ValueTask<RpcResult<string>> DeleteAsync(
        AclPolicyDeleteRequest request,
        Caller caller,
        CancellationToken cancellationToken
    )
    {
        if (caller.AuthorizeAclWrite(UuidText.ValidateLookup(request.PolicyID, "acl policy")) is { } rejection)
        {
            return rejection;
        }

        if (store.View().AclPolicyById(request.PolicyID) is not { } policy)
        {
            return AclErrors.Missing("policy");
        }

        if (FindBuiltin(policy) is { } builtin)
        {
            return RpcError.Invalid($"Delete operation not permitted on the builtin {builtin.Name} policy");
        }

        var entry = new AclPolicyDeleteEntry { PolicyIDs = [policy.ID] };
        return await proposals.WriteAsync(MessageType.AclPolicyDelete, entry, caller.Author, cancellationToken)
            ?? RpcResult.Success(policy.Name);
    }
}
