using Praetor.Cli.Running;
using Praetor.Foundation.Hcl;
using Praetor.Model.Acl;

namespace Praetor.Cli.Acl.Templates;

/// <summary>
/// Reads templated policies from HCL or JSON. It accepts blocks such as <c>TemplatedPolicy "TEMPLATE" { Name = "web"
/// }</c>, and the HTTP API's list <c>TemplatedPolicies</c>. Unknown keys are rejected, because a misspelled
/// <c>Datacenters</c> would grant more than was intended.
/// </summary>
internal static class TemplateFile
{
    public static IReadOnlyList<AclTemplatedPolicy> Parse(string text) =>
        (
            HclTree.TryRead(text, out var document, out var error)
                ? RepeatedKeys.OfSingleValues.Validate(document)
                : error
        )
            is { } fault
            ? throw Invalid(fault)
            : [.. document.Entries.SelectMany(ReadPolicies)];

    private static IEnumerable<AclTemplatedPolicy> ReadPolicies(ObjectEntry entry) =>
        NormalizeKey(entry) switch
        {
            "TEMPLATEDPOLICY" => from labels in All<ObjectNode>(entry.Value)
            from label in labels.Entries
            from body in All<ObjectNode>(label.Value)
            select Read(new() { TemplateName = label.Key }, body),
            "TEMPLATEDPOLICIES" => All<ObjectNode>(entry.Value).Select(body => Read(new(), body)),
            _ => throw Unexpected(entry),
        };

    private static AclTemplatedPolicy Read(AclTemplatedPolicy policy, ObjectNode body) =>
        body.Entries.Aggregate(policy, WithMember);

    private static AclTemplatedPolicy WithMember(AclTemplatedPolicy policy, ObjectEntry entry) =>
        (NormalizeKey(entry), entry.Value) switch
        {
            ("TEMPLATENAME", TextNode name) => policy with { TemplateName = name.Text },
            ("TEMPLATEVARIABLES", var variables) => All<ObjectNode>(variables).Aggregate(policy, Read),
            ("NAME", TextNode name) => policy with { TemplateVariables = new() { Name = name.Text } },
            ("DATACENTERS", var names) => policy with
            {
                Datacenters = [.. All<TextNode>(names).Select(static name => name.Text)],
            },
            _ => throw Unexpected(entry),
        };

    private static IEnumerable<T> All<T>(ValueNode value)
        where T : ValueNode =>
        value switch
        {
            T one => [one],
            ListNode list => list.Items.SelectMany(All<T>),
            _ => throw Invalid($"At {value.Position}: unexpected {value.GoKind}"),
        };

    private static string NormalizeKey(ObjectEntry entry) =>
        entry.Key.Replace("_", "", StringComparison.Ordinal).ToUpperInvariant();

    private static CommandException Unexpected(ObjectEntry entry) =>
        Invalid($"At {entry.Position}: unexpected {entry.Key}");

    private static CommandException Invalid(string error) => new($"Error loading templated policies: {error}");
}
