using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;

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

    public static string ReadRepositoryFile(string path, [CallerFilePath] string here = "") =>
        File.ReadAllText(Path.GetFullPath(Path.Combine(here, "../../../..", path)));
}
