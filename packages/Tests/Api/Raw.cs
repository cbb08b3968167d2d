using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Praetor.Packages.Tests.Api;

/// <summary>Reads the agent's JSON without the classes under test.</summary>
internal static class Raw
{
    public static async Task<JsonNode?> GetJsonAsync(this PraetorClient client, string path) =>
        JsonNode.Parse((await client.SendAsync(new(HttpMethod.Get, path))).Value);

    /// <summary>The stored object, without the fields that every write changes.</summary>
    public static async Task<string> GetContentAsync(this PraetorClient client, string path)
    {
        var json = (await client.GetJsonAsync(path))!.AsObject();
        Array.ForEach(["ModifyIndex", "Hash", "Status"], it => json.Remove(it));
        return json.ToJsonString();
    }

    /// <summary>The methods of the client with their endpoints, from the tables of the reference page.</summary>
    public static List<(string Endpoint, Type Area, string Name)> ListMethods() =>
        [
            .. from section in ReadRepositoryFile("docs/reference/dotnet-client.md").Split("\n### ").Skip(1)
            let area = typeof(PraetorClient).GetProperty(section.Split('\n')[0])?.PropertyType
            from Match row in Regex.Matches(section, @"^\| `([A-Z]+ /v1/\S*)` \|.*\| (.+) \|$", RegexOptions.Multiline)
            from name in row.Groups[2].Value.Split(", ")
            select (row.Groups[1].Value, area ?? typeof(PraetorClient), name.Trim('`')),
        ];

    public static string ReadRepositoryFile(string path, [CallerFilePath] string here = "") =>
        File.ReadAllText(Path.GetFullPath(Path.Combine(here, "../../../..", path)));
}
