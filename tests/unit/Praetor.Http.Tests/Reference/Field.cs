namespace Praetor.Http.Tests.Reference;

/// <summary>A field of a JSON object, a parameter, a header, or a response with its status as the name.</summary>
/// <param name="Type">For example, <c>list of Node</c>. docs/contribute/add-an-endpoint.md has the notation.</param>
internal sealed record Field(string Name, string Type, string Description, bool IsRequired = false)
{
    /// <summary>Reads YAML entries of the form <c>name: [required] type; description</c>.</summary>
    public static IEnumerable<Field> Parse(Dictionary<string, string> entries) =>
        from entry in entries
        let parts = entry.Value.Split("; ", 2)
        let type = parts[0].Replace("required ", "", StringComparison.Ordinal)
        select new Field(entry.Key, type, parts[1], IsRequired: type != parts[0]);
}
