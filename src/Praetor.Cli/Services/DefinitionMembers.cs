using Praetor.Foundation.Hcl;

namespace Praetor.Cli.Services;

/// <summary>
/// Converts the fields of a service definition that differ between files and the HTTP API by more than their spelling.
/// </summary>
internal static class DefinitionMembers
{
    /// <summary>The members of an object of a definition, as the API wants them.</summary>
    /// <param name="name">The name of the object, in upper case and without underscores.</param>
    public static IEnumerable<ObjectEntry> Convert(string name, ObjectNode node) =>
        name switch
        {
            "SERVICE" or "SIDECARSERVICE" => ConvertService(node),
            // The checks of a service are registered with the token of the service.
            "CHECK" or "CHECKS" => node
                .Entries.Where(static entry => !IsNamed(entry, "token"))
                .Select(static entry => IsNamed(entry, "id") ? entry with { Key = "CheckID" } : entry),
            "WEIGHTS" => [DefaultWeight("passing"), DefaultWeight("warning"), .. node.Entries],
            _ => node.Entries,
        };

    /// <summary>
    /// Moves all checks into <c>checks</c> to preserve their numbering. A file may have several checks under either
    /// key, and numbers <c>checks</c> first. The API accepts only one under <c>check</c>, and numbers it first.
    /// </summary>
    private static IEnumerable<ObjectEntry> ConvertService(ObjectNode service)
    {
        if (
            service.Entries.Where(static it => IsNamed(it, "check")).Sum(static it => ListItems(it.Value).Count) <= 1
            && service.Find("checks") is null
        )
        {
            return service.Entries;
        }

        var byIsCheck = service.Entries.ToLookup(static entry => IsNamed(entry, "check") || IsNamed(entry, "checks"));
        var inOrder = byIsCheck[true].OrderBy(static entry => IsNamed(entry, "check"));
        var checks = new ListNode(default, [.. inOrder.SelectMany(static entry => ListItems(entry.Value))]);
        return [.. byIsCheck[false], new("checks", default, checks)];
    }

    public static IReadOnlyList<ValueNode> ListItems(ValueNode? node) =>
        node switch
        {
            null or NullNode => [],
            ListNode list => list.Items,
            var single => [single],
        };

    private static ObjectEntry DefaultWeight(string key) => new(key, default, new NumberNode(default, 1, 1));

    public static bool IsNamed(ObjectEntry entry, string name) =>
        string.Equals(entry.Key, name, StringComparison.OrdinalIgnoreCase);
}
