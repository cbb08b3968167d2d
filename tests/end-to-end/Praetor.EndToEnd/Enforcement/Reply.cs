using System.Text.Json.Nodes;

namespace Praetor.EndToEnd.Enforcement;

/// <summary>The response to an HTTP request or an RPC.</summary>
/// <param name="Status">For an RPC: 200, 403 for an error about the token, and 500 for any other.</param>
/// <param name="Text">The body, or the error.</param>
/// <param name="IsFiltered">Whether it says that access control left something out.</param>
internal sealed record Reply(int Status, string Text, bool IsFiltered)
{
    public string this[string member] => (string)JsonNode.Parse(Text)![member]!;

    public bool Has(string part) => Text.Contains(part, StringComparison.Ordinal);

    public void AssertLacks(string permission, string name) =>
        Assert.Contains(
            $"lacks permission '{permission}' on \"{name}\"",
            Text.Replace("\\\"", "\"", StringComparison.Ordinal),
            StringComparison.Ordinal
        );
}
