using System.Text.Json.Nodes;
using Praetor.Acl.Rules;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Acl;
using Praetor.Model.Json;
using Praetor.RestClient.Requests;

namespace Praetor.Apply.Types;

/// <summary>Auth methods. Binding rules have no names, so they are a set within their auth method's body.</summary>
internal sealed class AuthMethodType() : ObjectType("auth-methods")
{
    private const string Rules = "BindingRules";
    private const string RulesPath = "/v1/acl/binding-rules";

    public override ManagedObject Parse(string name, string text, bool isHcl)
    {
        var (method, rules) = SplitFile(text);
        return rules?.Any(it => it.AuthMethod.Length > 0 && it.AuthMethod != name) == true
            ? throw new JsonFormatException("a binding rule names another auth method. Remove its field AuthMethod")
            : Create(method with { Name = RequireName(name, method.Name) }, rules ?? []);
    }

    public override async Task ReadAsync(ClusterApi api, ClusterState state)
    {
        var names = (await api.GetAsync("/v1/acl/auth-methods")).ListObjects().Select(static it => it.GetText("Name"));
        var rules = (await api.GetAsync(RulesPath))
            .ListObjects()
            .ToLookup(static it => it.GetText("AuthMethod"), NameCase.Comparer);
        var covered = names.Where(it => state.Covers.Includes(new(this, it))).ToList();
        foreach (var response in await api.ReadEachAsync(covered, name => api.GetAsync(GetPath(name))))
        {
            var method = JsonBodies.ToRecord<AclAuthMethod>(response);
            state.Add(Create(method, rules[method.Name].Select(JsonBodies.ToRecord<AclBindingRule>)));
        }
    }

    public override bool IsSame(ManagedObject wanted, ManagedObject stored) =>
        HasSameMethod(wanted, stored) && JsonNode.DeepEquals(wanted.Body?[Rules], stored.Body?[Rules]);

    public override string? Validate(ManagedObject wanted, ManagedObject? stored) =>
        wanted.Body.GetText("Type") switch
        {
            _ when !ObjectNames.IsRole(wanted.Name) =>
                "an auth method's name may contain only letters, digits, - and _",
            "" => "the auth method needs a Type",
            var type when stored is not null && stored.Body.GetText("Type") != type =>
                "the Type of an auth method cannot change. Add an auth method with another name",
            _ when (wanted.Body?[Rules])
                    .ListObjects()
                    .Any(static it => it["BindType"] is null || it["BindName"] is null) =>
                "each binding rule needs a BindType and a BindName",
            _ => null,
        };

    public override async Task<string?> WriteAsync(ClusterApi api, Step step)
    {
        var (item, stored, isDeletion) = step.Changes[0];
        var name = stored?.Name ?? item.Name;
        if (isDeletion)
        {
            await api.DeleteAsync(GetPath(name));
            return null;
        }

        if (stored is null || !HasSameMethod(item, stored))
        {
            var body = ToBody(item);
            body.Remove(Rules);
            body["Name"] = name;
            await api.PutAsync(stored is null ? "/v1/acl/auth-method" : GetPath(name), body);
        }

        await WriteRulesAsync(api, name, [.. (item.Body?[Rules]).ListObjects()]);
        return null;
    }

    private static (AclAuthMethod Method, IReadOnlyList<AclBindingRule>? Rules) SplitFile(string text)
    {
        try
        {
            var body = JsonBodies.Parse(JsonBodies.ToObjectBytes(text)).AsObject();
            var key = body.Select(static it => it.Key).FirstOrDefault(static it => NameCase.Same(it, Rules)) ?? Rules;
            body.Remove(key, out var list);
            var rules = list is null ? null : GoJson.DecodeList<AclBindingRule>(JsonBodies.Encode(list), Rules);
            return (GoJson.Decode<AclAuthMethod>(JsonBodies.Encode(body)), rules);
        }
        catch (InvalidOperationException invalid)
        {
            // .NET reports an escape for half of a surrogate pair in this way.
            throw new JsonFormatException(invalid.Message);
        }
    }

    /// <summary>Adds the new rules before it deletes the old ones, so that logins keep working.</summary>
    private static async Task WriteRulesAsync(ClusterApi api, string method, List<JsonObject> wanted)
    {
        var present = (await api.SendAsync(ClusterApi.Read(RulesPath).With("authmethod", method)))
            .List<AclBindingRule>()
            .Value;
        var bodies = present.Select(ToRuleBody).ToList();
        foreach (var rule in wanted.Where(rule => !bodies.Exists(it => JsonNode.DeepEquals(it, rule))))
        {
            var body = rule.DeepClone();
            body["AuthMethod"] = method;
            await api.PutAsync("/v1/acl/binding-rule", body);
        }

        foreach (
            var (rule, _) in present
                .Zip(bodies)
                .Where(pair => !wanted.Exists(it => JsonNode.DeepEquals(it, pair.Second)))
        )
        {
            await api.DeleteAsync($"/v1/acl/binding-rule/{GoUrl.Segment(rule.ID)}");
        }
    }

    private static string GetPath(string name) => $"/v1/acl/auth-method/{GoUrl.Segment(name)}";

    private static JsonObject ToRuleBody(AclBindingRule rule) => JsonBodies.FromRecord(rule with { AuthMethod = "" });

    private bool HasSameMethod(ManagedObject wanted, ManagedObject stored)
    {
        var (left, right) = (ToBody(wanted), ToBody(stored));
        foreach (var field in (string[])[Rules, "Name"])
        {
            left.Remove(field);
            right.Remove(field);
        }

        // Praetor's servers accept this field, but do not store it.
        if (!right.ContainsKey("TokenNameFormat"))
        {
            left.Remove("TokenNameFormat");
        }

        return JsonNode.DeepEquals(left, right);
    }

    private ManagedObject Create(AclAuthMethod method, IEnumerable<AclBindingRule> rules)
    {
        var body = JsonBodies.FromRecord(method);
        JsonBodies.RemoveFields(body["Config"], static (_, value) => value is null or JsonArray { Count: 0 });
        // This key of Consul Enterprise can hold a private key, which Secrets does not hide.
        if (
            body["Config"] is JsonObject config
            && config.Any(static it => NameCase.Same(it.Key, "OIDCClientAssertion"))
        )
        {
            throw new JsonFormatException(
                $"the auth method {GoQuote.Quote(method.Name)} uses OIDCClientAssertion, which is not supported. Leave it out of \"covers\""
            );
        }

        var set = rules.Select(ToRuleBody).DistinctBy(static it => it.ToJsonString());
        body[Rules] = new JsonArray([.. set.OrderBy(static it => it.ToJsonString(), StringComparer.Ordinal)]);
        return new ManagedObject(this, method.Name) { Body = body };
    }
}
