using System.Diagnostics.CodeAnalysis;
using Praetor.Acl.Authorizer;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Acl.Rules;

/// <summary>Reads the rules of a policy from HCL or JSON.</summary>
/// <remarks>
/// Unknown keys are ignored, and with them <c>identity</c>, <c>sentinel</c>, <c>namespace</c> and <c>partition</c>:
/// Consul stores such policies, so they arrive by snapshots and replication, and their other rules must apply as they
/// do there. A new policy must not have a <c>deny</c> below such a key.
/// </remarks>
public static class PolicyParser
{
    private const string Unreadable = "Failed to parse ACL rules: ";
    private const string PrefixSuffix = "_prefix";

    /// <param name="text">The policy's <c>Rules</c>; may be empty.</param>
    /// <param name="rules">The rules; each rule for a service is followed by the one for its intentions.</param>
    /// <param name="error">What is wrong, with Consul's text.</param>
    public static bool TryParse(string text, out IReadOnlyList<Rule> rules, [NotNullWhen(false)] out string? error)
    {
        var found = new List<Rule>();
        error = HclTree.TryRead(text, out var document, out var syntax)
            ? FirstError(document.Entries, entry => ReadStoredEntry(entry, found))
            : Unreadable + syntax;
        rules = error is null ? found : [];
        return error is null;
    }

    /// <summary>
    /// Why a policy may not be written with these rules; null if it may. A key that is set to two different values is
    /// rejected, because the second value could silently replace a deny. <see cref="TryParse"/> accepts such a key,
    /// because stored policies must keep working. A key may be repeated with the same value, which consul-k8s does.
    /// </summary>
    public static string? ValidateNew(string text)
    {
        if (!TryParse(text, out _, out var error) || !HclTree.TryRead(text, out var document, out _))
        {
            return error;
        }

        return FindRepeatedKey(document) is { } repeated
            ? $"{Unreadable}At {repeated.Position}: {repeated.Key}: set more than once, with different values"
            : ValidateForConsul(text, document)
                ?? FirstError(document.Entries, static it => ReadEntry(it, []))
                ?? ValidateComments(text)
                ?? ValidateDenyRules(document);
    }

    /// <summary>A comment ends only at a line feed, so it would hide the rules after a carriage return.</summary>
    private static string? ValidateComments(string text) =>
        HclTree.HasCommentPastCarriageReturn(text)
            ? $"{Unreadable}a comment ends with a carriage return, and hides the rules after it. End each line with a line feed"
            : null;

    /// <summary>Rejects a <c>deny</c> that would have no effect, for example because its resource is misspelled.</summary>
    private static string? ValidateDenyRules(ObjectNode document) =>
        FirstError(
            document.Entries,
            static entry =>
                ParseKey(entry.Key) switch
                {
                    ({ HasNames: true } resource, _) => ReadBlocks(
                        entry,
                        labels =>
                            FirstError(labels.Entries, label => ReadBlocks(label, it => ValidateBody(resource, it)))
                    ),
                    (not null, false) => null,
                    _ => ValidateIgnored(entry),
                }
        );

    private static string? ValidateBody(AclResource resource, ObjectNode body) =>
        FirstError(
            body.Entries,
            entry =>
                entry.Key.ToUpperInvariant() switch
                {
                    "POLICY" => null,
                    "INTENTIONS" when resource == AclResource.Service => null,
                    _ => ValidateIgnored(entry),
                }
        );

    private static string? ValidateIgnored(ObjectEntry entry) =>
        ListValues(entry.Value).Any(static it => it is TextNode { Text: var text } && text.ToUpperInvariant() is "DENY")
            ? $"{Unreadable}At {entry.Position}: {entry.Key}: this key is ignored here, so its deny rule would have no "
                + "effect. Correct the spelling, move the rule to the top level of the policy, or remove the rule"
            : null;

    // Not recursive: the value of an unknown key may be nested deeply.
    private static List<ValueNode> ListValues(ValueNode root)
    {
        List<ValueNode> nodes = [root];
        for (var at = 0; at < nodes.Count; at++)
        {
            if (nodes[at] is ListNode list)
            {
                nodes.AddRange(list.Items);
            }
            else if (nodes[at] is ObjectNode block)
            {
                nodes.AddRange(block.Entries.Select(static it => it.Value));
            }
        }

        return nodes;
    }

    /// <summary>
    /// Rejects the forms that Consul cannot parse, because a Consul agent could not resolve a token with such a policy.
    /// </summary>
    private static string? ValidateForConsul(string text, ObjectNode document)
    {
        if (text.StartsWith('\ufeff'))
        {
            return $"{Unreadable}At 1:1: illegal char: save the rules without a byte order mark";
        }

        var isJson = text.TrimStart().StartsWith('{');
        return FirstError(
            document.Entries.Where(static it => ParseKey(it.Key).Resource is { HasNames: true }),
            entry => ReadStrictly(entry, labels => FirstError(labels.Entries, it => ReadStrictly(it, static _ => null)))
        );

        string? ReadStrictly(ObjectEntry entry, Func<ObjectNode, string?> read) =>
            entry.Value is NullNode || (!isJson && entry.Value is ListNode { IsBlocks: false, Items.Count: > 0 })
                ? NoBlock(entry)
                : ReadBlocks(entry, read);
    }

    private static ObjectEntry? FindRepeatedKey(ObjectNode document)
    {
        foreach (var block in ListValues(document).OfType<ObjectNode>())
        {
            var firstValues = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
            var repeated =
                block.FirstReplacement
                ?? block.Entries.FirstOrDefault(it =>
                    ReadText(it.Value) is { } text && !firstValues.TryAdd(it.Key, text) && firstValues[it.Key] != text
                );
            if (repeated is not null)
            {
                return repeated;
            }
        }

        return null;
    }

    /// <summary>Consul ignores the key <c>team</c>, so a stored policy with an invalid one must keep its other rules.</summary>
    private static string? ReadStoredEntry(ObjectEntry entry, List<Rule> rules)
    {
        var error = ReadEntry(entry, rules);
        return ParseKey(entry.Key).Resource == AclResource.Team ? null : error;
    }

    private static string? ReadEntry(ObjectEntry entry, List<Rule> rules)
    {
        if (ParseKey(entry.Key) is not ({ } resource, var isPrefix))
        {
            return null;
        }

        if (!resource.HasNames)
        {
            return isPrefix ? null : ReadSingle(resource, entry.Value, rules);
        }

        return ReadBlocks(entry, labels => FirstError(labels.Entries, ReadLabel));

        string? ReadLabel(ObjectEntry label) =>
            ReadBlocks(label, body => ReadBody(new Rule(resource, label.Key, isPrefix, RuleLevel.Deny), body, rules));
    }

    /// <summary>The resource is null for a key that is ignored.</summary>
    private static (AclResource? Resource, bool IsPrefix) ParseKey(string key)
    {
        var isPrefix = key.EndsWith(PrefixSuffix, StringComparison.OrdinalIgnoreCase);
        var resource = AclNames.ParseResource((isPrefix ? key[..^PrefixSuffix.Length] : key).ToLowerInvariant());
        var isIgnored = resource == AclResource.Intention || (resource == AclResource.Team && isPrefix);
        return (isIgnored ? null : resource, isPrefix);
    }

    private static string? ReadSingle(AclResource resource, ValueNode value, List<Rule> rules)
    {
        if (ReadText(value) is not { } text)
        {
            return NoText(value, resource.Name);
        }

        if (ParseLevel(text, resource) is not { } level)
        {
            return text.Length == 0 ? null : $"Invalid {resource.Name} policy: {GoQuote.Quote(text)}";
        }

        // If a policy repeats a key, the last value wins.
        rules.RemoveAll(rule => rule.Resource == resource);
        rules.Add(new Rule(resource, default, IsPrefix: true, level));
        return null;
    }

    /// <summary>
    /// Reads an object, or each object of a list: HCL makes lists of blocks, and converters to JSON keep them.
    /// </summary>
    private static string? ReadBlocks(ObjectEntry entry, Func<ObjectNode, string?> read) =>
        entry.Value switch
        {
            ObjectNode block => read(block),
            ListNode list => FirstError(list.Items, item => ReadBlocks(entry with { Value = item }, read)),
            NullNode => null,
            _ => NoBlock(entry),
        };

    private static string NoBlock(ObjectEntry entry) =>
        $"{Unreadable}At {entry.Position}: {entry.Key}: expected a block such as key \"name\" {{ policy = \"read\" }}";

    private static string? ReadBody(Rule rule, ObjectNode body, List<Rule> rules)
    {
        var isService = rule.Resource == AclResource.Service;
        if (ReadText(body.Find("policy")) is not { } policy)
        {
            return NoText(body, "policy");
        }

        if (ReadText(isService ? body.Find("intentions") : null) is not { } intentions)
        {
            return NoText(body, "intentions");
        }

        var kind = rule.Resource.Name + (rule.IsPrefix ? PrefixSuffix : "");
        if (ParseLevel(policy, rule.Resource) is not { } level)
        {
            return $"Invalid {kind} policy: {FormatAsGoValue(rule, (policy, intentions))}";
        }

        var explicitLevel = ParseLevel(intentions, AclResource.Intention);
        if (explicitLevel is null && intentions.Length > 0)
        {
            return $"Invalid {kind} intentions policy: {FormatAsGoValue(rule, (policy, intentions))}";
        }

        rules.Add(rule with { Level = level });
        if (isService)
        {
            var implied = level == RuleLevel.Deny ? RuleLevel.Deny : RuleLevel.Read;
            rules.Add(
                rule with
                {
                    Resource = AclResource.Intention,
                    Level = explicitLevel ?? implied,
                    IsImplied = explicitLevel is null,
                }
            );
        }

        return null;
    }

    private static RuleLevel? ParseLevel(string text, AclResource resource) =>
        text.ToUpperInvariant() switch
        {
            "READ" => RuleLevel.Read,
            "LIST" when resource == AclResource.Key => RuleLevel.List,
            "WRITE" => RuleLevel.Write,
            "DENY" => RuleLevel.Deny,
            _ => null,
        };

    /// <summary>Empty for a missing value; null for one of another type.</summary>
    private static string? ReadText(ValueNode? value) => value is null or NullNode ? "" : (value as TextNode)?.Text;

    private static string NoText(ValueNode at, string key) => $"{Unreadable}At {at.Position}: {key}: expected a string";

    /// <summary>Consul's errors show the rejected rule as a Go value.</summary>
    private static string FormatAsGoValue(Rule rule, (string Policy, string Intentions) written)
    {
        const string Enterprise = ", EnterpriseRule:acl.EnterpriseRule{}";
        var (begin, end) = rule.Resource switch
        {
            AclResource.Key => ("KeyRule{Prefix", Enterprise),
            AclResource.Node => ("NodeRule{Name", Enterprise),
            AclResource.Service => (
                "ServiceRule{Name",
                $", Intentions:{GoQuote.Quote(written.Intentions)}{Enterprise}"
            ),
            AclResource.Agent => ("AgentRule{Node", ""),
            AclResource.Session => ("SessionRule{Node", ""),
            AclResource.Event => ("EventRule{Event", ""),
            AclResource.Team => ("TeamRule{Name", ""),
            _ => ("PreparedQueryRule{Prefix", ""),
        };
        return $"&acl.{begin}:{GoQuote.Quote(rule.Name.ToString())}, Policy:{GoQuote.Quote(written.Policy)}{end}}}";
    }

    private static string? FirstError<T>(IEnumerable<T> items, Func<T, string?> read) =>
        items.Select(read).FirstOrDefault(error => error is not null);
}
