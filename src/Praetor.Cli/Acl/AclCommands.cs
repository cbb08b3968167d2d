using Praetor.Cli.Acl.AuthMethods;
using Praetor.Cli.Acl.BindingRules;
using Praetor.Cli.Acl.Policies;
using Praetor.Cli.Acl.Roles;
using Praetor.Cli.Acl.Templates;
using Praetor.Cli.Acl.Tokens;
using Praetor.Cli.Running;

namespace Praetor.Cli.Acl;

/// <summary>The entries of the command table below <c>acl</c>.</summary>
internal static class AclCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "acl",
                "Manages access control lists (ACLs)",
                "Manages ACL tokens, policies, roles and auth methods."
            ),
            group("acl auth-method", "Manages auth methods", "Creates, shows, changes and deletes auth methods."),
            new("acl auth-method create", "Creates an auth method", () => new AuthMethodCreateCommand()),
            new("acl auth-method delete", "Deletes an auth method", () => new AuthMethodDeleteCommand()),
            new("acl auth-method list", "Lists auth methods", () => new AuthMethodListCommand()),
            new("acl auth-method read", "Shows an auth method", () => new AuthMethodReadCommand()),
            new("acl auth-method update", "Changes an auth method", () => new AuthMethodUpdateCommand()),
            group("acl binding-rule", "Manages binding rules", "Creates, shows, changes and deletes binding rules."),
            new("acl binding-rule create", "Creates a binding rule", () => new BindingRuleCreateCommand()),
            new("acl binding-rule delete", "Deletes a binding rule", () => new BindingRuleDeleteCommand()),
            new("acl binding-rule list", "Lists binding rules", () => new BindingRuleListCommand()),
            new("acl binding-rule read", "Shows a binding rule", () => new BindingRuleReadCommand()),
            new("acl binding-rule update", "Changes a binding rule", () => new BindingRuleUpdateCommand()),
            new("acl bootstrap", "Creates the first management token", () => new BootstrapCommand()),
            new("acl explain", "Explains why a token has or lacks a permission", () => new ExplainCommand()),
            group("acl policy", "Manages policies", "Creates, shows, changes and deletes policies."),
            new("acl policy create", "Creates a policy", () => new PolicyCreateCommand()),
            new("acl policy delete", "Deletes a policy", () => new PolicyDeleteCommand()),
            new("acl policy list", "Lists policies", () => new PolicyListCommand()),
            new("acl policy read", "Shows a policy", () => new PolicyReadCommand()),
            new("acl policy update", "Changes a policy", () => new PolicyUpdateCommand()),
            group("acl role", "Manages roles", "Creates, shows, changes and deletes roles."),
            new("acl role create", "Creates a role", () => new RoleCreateCommand()),
            new("acl role delete", "Deletes a role", () => new RoleDeleteCommand()),
            new("acl role list", "Lists roles", () => new RoleListCommand()),
            new("acl role read", "Shows a role", () => new RoleReadCommand()),
            new("acl role update", "Changes a role", () => new RoleUpdateCommand()),
            new(
                "acl set-agent-token",
                "Sets an ACL token that the agent itself uses",
                () => new SetAgentTokenCommand()
            ),
            group(
                "acl templated-policy",
                "Shows templated policies",
                "Shows the built-in templated policies and the ACL rules that they generate."
            ),
            new("acl templated-policy list", "Lists templated policies", () => new TemplatedPolicyListCommand()),
            new(
                "acl templated-policy preview",
                "Shows the rules that a templated policy generates",
                () => new TemplatedPolicyPreviewCommand()
            ),
            new("acl templated-policy read", "Shows a templated policy", () => new TemplatedPolicyReadCommand()),
            group("acl token", "Manages tokens", "Creates, shows, changes and deletes tokens."),
            new("acl token clone", "Creates a copy of a token with a new secret", () => new TokenCloneCommand()),
            new("acl token create", "Creates a token", () => new TokenCreateCommand()),
            new("acl token delete", "Deletes a token", () => new TokenDeleteCommand()),
            new("acl token list", "Lists tokens", () => new TokenListCommand()),
            new("acl token read", "Shows a token", () => new TokenReadCommand()),
            new("acl token revoke-older", "Deletes all tokens from before a time", () => new TokenRevokeOlderCommand()),
            new("acl token update", "Changes a token", () => new TokenUpdateCommand()),
        ];
}
