using Praetor.Foundation.Text;
using Praetor.Model;
using Praetor.Model.Acl;
using Praetor.State.Tables;

namespace Praetor.State;

public sealed partial class StateTransaction
{
    /// <summary>
    /// Writes the first management token and records the bootstrap index. A repeated bootstrap requires that index,
    /// which an operator with access to the leader's disk can supply.
    /// </summary>
    public WriteOutcome BootstrapAcl(AclToken token, ulong resetIndex)
    {
        if (IndexTable.Find(_store, IndexTable.AclBootstrap) is { } done && done != resetIndex)
        {
            return WriteOutcome.Rejected(
                resetIndex == 0
                    ? $"{AclErrors.BootstrapDone} (reset index: {done})"
                    : $"Invalid bootstrap reset index (specified {resetIndex}, reset index: {done})"
            );
        }

        var outcome = SetAclToken(token, AclTokenSetEntry.Empty);
        if (!outcome.IsRejected)
        {
            IndexTable.Set(_store, IndexTable.AclBootstrap, Index);
        }

        return outcome;
    }

    /// <summary>Writes a token, with the names of the policies and roles that it links to by ID.</summary>
    public WriteOutcome SetAclToken(AclToken token, AclTokenSetEntry conditions)
    {
        var present = Schema.AclTokensByAccessor.Find(_store, Keys.Create(token.AccessorID));
        if (conditions.CompareAndSet && (present?.ModifyIndex ?? 0) != token.ModifyIndex)
        {
            return WriteOutcome.NotDone;
        }

        if ((ValidateIdentifiers(token, present, conditions) ?? ValidateLinks(token, conditions)) is { } fault)
        {
            return WriteOutcome.Rejected(fault);
        }

        token = token with
        {
            Policies = Named(token.Policies, PolicyName),
            Roles = Named(token.Roles, RoleName),
            CreateIndex = present?.CreateIndex ?? Index,
            ModifyIndex = Index,
        };
        Schema.AclTokens.Put(_store, token);
        IndexTable.Set(_store, IndexTable.AclTokens, Index);
        return WriteOutcome.Done;
    }

    private string? ValidateIdentifiers(AclToken token, AclToken? present, AclTokenSetEntry conditions)
    {
        if (token.AccessorID.Length == 0 || token.SecretID.Length == 0)
        {
            return token.SecretID.Length == 0 ? "Missing ACL Token SecretID" : "Missing ACL Token AccessorID";
        }

        if (present is not null)
        {
            return present.SecretID == token.SecretID ? null : "The ACL Token SecretID field is immutable";
        }

        // A replicated token replaces a token with the same secret, because a rejection would stop all replication.
        return conditions.FromReplication || Schema.AclTokens.Find(_store, Schema.AclTokens.GetKey(token)) is null
            ? null
            : "Invalid Token: SecretID is already in use";
    }

    private string? ValidateLinks(AclToken token, AclTokenSetEntry conditions)
    {
        if (
            !conditions.AllowMissingLinks
            && (ValidateLinks(token.Policies, PolicyName, "policy") ?? ValidateLinks(token.Roles, RoleName, "role"))
                is { } missing
        )
        {
            return missing;
        }

        if (token.AuthMethod.Length > 0 && !conditions.FromReplication && !HasAuthMethod(token.AuthMethod))
        {
            return $"No such auth method with Name: {token.AuthMethod}";
        }

        return conditions.ProhibitUnprivileged && !HasPrivileges(token) ? "Permission denied" : null;
    }

    private bool HasPrivileges(AclToken token) =>
        token is { ServiceIdentities.Count: > 0 } or { NodeIdentities.Count: > 0 } or { TemplatedPolicies.Count: > 0 }
        || (token.Policies ?? []).Any(link => PolicyName(link) is not null)
        || (token.Roles ?? []).Any(link => RoleName(link) is not null);

    /// <summary>Deletes the token with the accessor ID, if it exists.</summary>
    public void DeleteAclToken(string accessor)
    {
        if (Schema.AclTokensByAccessor.Find(_store, Keys.Create(accessor)) is { } token)
        {
            RemoveRecord(Schema.AclTokens, Schema.AclTokens.GetKey(token), IndexTable.AclTokens);
        }
    }

    /// <summary>Writes a policy, unless another one has its name.</summary>
    public WriteOutcome SetAclPolicy(AclPolicy policy)
    {
        if (
            Schema.AclPoliciesByName.Find(_store, Keys.Create(policy.Name)) is { } named
            && !NameCase.Same(named.ID, policy.ID)
        )
        {
            return WriteOutcome.Rejected($"A policy with name \"{policy.Name}\" already exists");
        }

        Schema.AclPolicies.Put(
            _store,
            policy with
            {
                CreateIndex = GetCreateIndex(Schema.AclPolicies, policy),
                ModifyIndex = Index,
            }
        );
        IndexTable.Set(_store, IndexTable.AclPolicies, Index);
        return WriteOutcome.Done;
    }

    /// <summary>Deletes a policy, if it exists. Tokens and roles keep their links to it; readers skip those.</summary>
    public void DeleteAclPolicy(string id) => RemoveRecord(Schema.AclPolicies, Keys.Create(id), IndexTable.AclPolicies);

    /// <summary>
    /// Writes a role, and fills in the names of its linked policies. Fails if another role has the same name.
    /// </summary>
    public WriteOutcome SetAclRole(AclRole role, bool allowMissingLinks)
    {
        if (
            Schema.AclRolesByName.Find(_store, Keys.Create(role.Name)) is { } named
            && !NameCase.Same(named.ID, role.ID)
        )
        {
            return WriteOutcome.Rejected($"A role with name \"{role.Name}\" already exists");
        }

        if (!allowMissingLinks && ValidateLinks(role.Policies, PolicyName, "policy") is { } missing)
        {
            return WriteOutcome.Rejected(missing);
        }

        role = role with { Policies = Named(role.Policies, PolicyName) };
        Schema.AclRoles.Put(
            _store,
            role with
            {
                CreateIndex = GetCreateIndex(Schema.AclRoles, role),
                ModifyIndex = Index,
            }
        );
        IndexTable.Set(_store, IndexTable.AclRoles, Index);
        return WriteOutcome.Done;
    }

    /// <summary>Deletes a role, if it exists. Tokens keep their links to it; readers skip those.</summary>
    public void DeleteAclRole(string id) => RemoveRecord(Schema.AclRoles, Keys.Create(id), IndexTable.AclRoles);

    /// <summary>Writes a binding rule, if its auth method exists.</summary>
    public WriteOutcome SetAclBindingRule(AclBindingRule rule)
    {
        if (!HasAuthMethod(rule.AuthMethod))
        {
            return WriteOutcome.Rejected("failed inserting acl binding rule: auth method not found");
        }

        Schema.AclBindingRules.Put(
            _store,
            rule with
            {
                CreateIndex = GetCreateIndex(Schema.AclBindingRules, rule),
                ModifyIndex = Index,
            }
        );
        IndexTable.Set(_store, IndexTable.AclBindingRules, Index);
        return WriteOutcome.Done;
    }

    /// <summary>Deletes a binding rule, if it exists.</summary>
    public void DeleteAclBindingRule(string id) =>
        RemoveRecord(Schema.AclBindingRules, Keys.Create(id), IndexTable.AclBindingRules);

    public void SetAclAuthMethod(AclAuthMethod method)
    {
        Schema.AclAuthMethods.Put(
            _store,
            method with
            {
                CreateIndex = GetCreateIndex(Schema.AclAuthMethods, method),
                ModifyIndex = Index,
            }
        );
        IndexTable.Set(_store, IndexTable.AclAuthMethods, Index);
    }

    /// <summary>
    /// Deletes an auth method, if it exists, with its binding rules and the tokens that its logins created.
    /// </summary>
    public void DeleteAclAuthMethod(string name)
    {
        if (!HasAuthMethod(name))
        {
            return;
        }

        var key = Keys.Create(name);
        foreach (var rule in StateView.ToList(Schema.AclBindingRulesByAuthMethod.Prefix(_store, key)))
        {
            DeleteAclBindingRule(rule.ID);
        }

        foreach (var token in StateView.ToList(Schema.AclTokensByAuthMethod.Prefix(_store, key)))
        {
            DeleteAclToken(token.AccessorID);
        }

        RemoveRecord(Schema.AclAuthMethods, key, IndexTable.AclAuthMethods);
    }

    private bool HasAuthMethod(string name) => Schema.AclAuthMethods.Find(_store, Keys.Create(name)) is not null;

    private string? PolicyName(AclLink link) => Schema.AclPolicies.Find(_store, Keys.Create(link.ID))?.Name;

    private string? RoleName(AclLink link) => Schema.AclRoles.Find(_store, Keys.Create(link.ID))?.Name;

    private ulong GetCreateIndex<T>(Table<T> table, T record)
        where T : class, IRaftIndexed => table.Find(_store, table.GetKey(record))?.CreateIndex ?? Index;

    private static string? ValidateLinks(IReadOnlyList<AclLink>? links, Func<AclLink, string?> nameOf, string kind) =>
        links?.FirstOrDefault(link => nameOf(link) is null) is { } missing
            ? $"No such {kind} with ID: {missing.ID}"
            : null;

    private static AclLink[]? Named(IReadOnlyList<AclLink>? links, Func<AclLink, string?> nameOf) =>
        links?.Select(link => link with { Name = nameOf(link) ?? link.Name }).ToArray();
}
