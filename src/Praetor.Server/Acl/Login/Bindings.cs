using Praetor.Acl.Jwt;
using Praetor.Acl.Rules;
using Praetor.Foundation.Interpolation;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.State;

namespace Praetor.Server.Acl.Login;

/// <summary>Validates binding rules, and computes the permissions that they grant to an identity.</summary>
internal static class Bindings
{
    private const string Service = "service";
    private const string Node = "node";
    private const string Role = "role";
    private const string Policy = "policy";
    private const string Template = "templated-policy";
    private const string Invalid = "Invalid Binding Rule";

    /// <summary>Validates a rule against an example identity. Returns the error text, or null.</summary>
    public static string? Validate(AclBindingRule rule, LoginIdentity example)
    {
        example.Matches(rule.Selector, out var fault);
        return rule switch
        {
            _ when fault is not null => $"invalid Binding Rule: Selector is invalid: {fault}",
            { BindType: "" } => $"{Invalid}: no BindType is set",
            { BindName: "" } => $"{Invalid}: no BindName is set",
            { BindType: not (Service or Node or Role or Policy or Template) } =>
                $"{Invalid}: unknown BindType {GoQuote.Quote(rule.BindType)}",
            { BindType: not Template, BindVars: not null } =>
                "invalid Binding Rule: BindVars cannot be set when bind type is not templated-policy.",
            _ => ValidateName(rule, BuildScope(example, static _ => "example")),
        };
    }

    /// <summary>
    /// Returns a token with the permissions of all matching rules, or null if they grant nothing. Skips roles and
    /// policies that do not exist.
    /// </summary>
    /// <exception cref="AuthMethodException">A rule gives an invalid name.</exception>
    public static AclToken? CollectPermissions(
        LoginIdentity identity,
        AclAuthMethod method,
        StateView view,
        string datacenter
    )
    {
        var scope = BuildScope(identity, LowerCase);
        AclToken? token = null;
        foreach (
            var rule in view.ListAclBindingRules(method.Name).Where(rule => identity.Matches(rule.Selector, out _))
        )
        {
            var name = Render(rule, scope, $"cannot compute \"{rule.BindType}\" bind name for bind target");
            AuthMethodException.ThrowIf(
                !IsValid(rule, name),
                $"computed \"{rule.BindType}\" bind name for bind target is invalid: {GoQuote.Quote(name)}"
            );
            token = Extend(token ?? AclToken.Empty, rule, name, view, datacenter) ?? token;
        }

        return token;
    }

    private static string? ValidateName(AclBindingRule rule, InterpolationScope scope)
    {
        var fault = $"{Invalid}: invalid BindName{(rule.BindType == Template ? " or BindVars" : "")}";
        if (!InterpolatedText.TryRender(GetPattern(rule), scope, out var name, out var error))
        {
            return $"{fault}: {error.Text}";
        }

        if (IsValid(rule, name))
        {
            return null;
        }

        return fault;
    }

    private static InterpolationScope BuildScope(LoginIdentity identity, Func<string, string> convert) =>
        new(
            WireMap.From(identity.Variables.Select(it => KeyValuePair.Create(it.Name, convert(it.Value)))),
            WireMap<Func<long, string>>.Empty
        );

    // Converts only ASCII. The lower case of the Kelvin sign is k, so a user could otherwise get another user's name.
    private static string LowerCase(string value) =>
        string.Concat(value.Select(static letter => char.IsAscii(letter) ? char.ToLowerInvariant(letter) : letter));

    private static string Render(AclBindingRule rule, InterpolationScope scope, string context) =>
        InterpolatedText.TryRender(GetPattern(rule), scope, out var name, out var fault)
            ? name
            : throw new AuthMethodException($"{context}: {fault.Text}");

    /// <summary>
    /// Returns the text to interpolate. For a templated policy, <c>BindName</c> names the template and has no
    /// variables.
    /// </summary>
    private static string GetPattern(AclBindingRule rule) =>
        rule.BindType == Template ? rule.BindVars?.Name ?? "" : rule.BindName;

    private static bool IsValid(AclBindingRule rule, string name) =>
        rule.BindType switch
        {
            Service or Node => ObjectNames.IsIdentity(name),
            Role => ObjectNames.IsRole(name),
            Policy => ObjectNames.IsPolicy(name),
            Template => PolicyTemplate.Find(rule.BindName) is { } template && template.Validate(name) is null,
            _ => false,
        };

    private static AclToken? Extend(
        AclToken token,
        AclBindingRule rule,
        string name,
        StateView view,
        string datacenter
    ) =>
        rule.BindType switch
        {
            Service => token with
            {
                ServiceIdentities = [.. token.ServiceIdentities ?? [], new() { ServiceName = name }],
            },
            Node => token with
            {
                NodeIdentities = [.. token.NodeIdentities ?? [], new() { NodeName = name, Datacenter = datacenter }],
            },
            Role when view.AclRoleByName(name) is { } role => token with
            {
                Roles = [.. token.Roles ?? [], new() { ID = role.ID }],
            },
            Policy when view.AclPolicyByName(name) is { } policy => token with
            {
                Policies = [.. token.Policies ?? [], new() { ID = policy.ID }],
            },
            Template => token with
            {
                TemplatedPolicies =
                [
                    .. token.TemplatedPolicies ?? [],
                    new()
                    {
                        TemplateName = rule.BindName,
                        TemplateVariables = name.Length > 0 ? new() { Name = name } : null,
                    },
                ],
            },
            _ => null,
        };
}
