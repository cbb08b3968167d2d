using Praetor.Cli.Running;
using Praetor.Foundation.Hcl;
using static Praetor.Cli.Services.DefinitionMembers;

namespace Praetor.Cli.Services;

/// <summary>A service that a command line or a file defines.</summary>
/// <param name="Id">Empty if the ID is the same as the name.</param>
/// <param name="Json">The body of the registration request.</param>
internal sealed record NamedDefinition(string Name, string Id, byte[] Json);

/// <summary>Finds the service definitions in configuration files, as an agent would read them.</summary>
internal static class ServiceDefinitionFile
{
    /// <summary>Reads the definitions from a file, or from the files of a directory in name order.</summary>
    /// <returns>Consul's error text, or null.</returns>
    public static string? Read(string path, List<NamedDefinition> definitions)
    {
        var files = new List<ConfigFile>();
        if (ConfigFile.Read(path, files) is { } error)
        {
            return error;
        }

        foreach (var file in files)
        {
            // These keys identify a request body of the HTTP API. An agent's configuration has neither of them.
            if (file.Root.Entries.FirstOrDefault(static it => IsNamed(it, "name") || IsNamed(it, "id")) is { } stray)
            {
                return $"failed to parse {file.Path}: invalid config key {stray.Key}. Put the definition into a \"service\" block";
            }
        }

        definitions.AddRange(
            files
                .SelectMany(static file => file.Root.Entries)
                .Where(static entry => IsNamed(entry, "service") || IsNamed(entry, "services"))
                .SelectMany(static entry => Objects(entry.Value))
                .Select(Definition)
        );
        return null;
    }

    private static IEnumerable<ObjectNode> Objects(ValueNode node) =>
        node switch
        {
            ObjectNode single => [single],
            ListNode list => list.Items.OfType<ObjectNode>(),
            _ => [],
        };

    private static NamedDefinition Definition(ObjectNode node) =>
        new(ReadText(node, "name"), ReadText(node, "id"), DefinitionJson.Encode(node));

    private static string ReadText(ObjectNode node, string key) => node.Find(key) is TextNode text ? text.Text : "";
}
