using Praetor.Cli.Running;
using Praetor.Foundation.Hcl;
using static Praetor.Cli.Services.DefinitionMembers;

namespace Praetor.Cli.Services;

/// <summary>A service that a command line or a file defines.</summary>
/// <param name="Id">Empty if the ID is the same as the name.</param>
/// <param name="Json">The body of the registration request.</param>
/// <param name="Path">The file that defines the service. Null for a command line.</param>
internal sealed record NamedDefinition(string Name, string Id, byte[] Json, string? Path = null);

/// <summary>Finds the service definitions in configuration files, as an agent would read them.</summary>
internal static class ServiceDefinitionFile
{
    private static readonly RepeatedKeys Repeated = new(
        isMerged: static key => !IsDefinition(key) && !DefinitionJson.IsList(key),
        isCollected: static it => IsDefinition(it.Key)
    );

    /// <summary>Reads the definitions from a file, or from the files of a directory in name order.</summary>
    /// <param name="registers">Whether the command uses the whole definitions, and not only their IDs.</param>
    /// <returns>Consul's error text, or null.</returns>
    public static string? Read(CommandContext context, string path, bool registers, List<NamedDefinition> definitions)
    {
        var files = new List<ConfigFile>();
        if (ConfigFile.Read(path, files) is { } error)
        {
            return error;
        }

        foreach (var file in files)
        {
            var services = file
                .Root.Entries.Where(static it => IsNamed(it, "service") || IsNamed(it, "services"))
                .ToList();
            if (file.ValidateKeys(context.IsAgentKey, "service", "services", "check", "checks") is { } unknown)
            {
                return unknown;
            }

            if ((ValidateBlocks(services) ?? (registers ? ValidateUse(file.Root, services) : null)) is { } fault)
            {
                return $"failed to parse {file.Path}: {fault}";
            }

            definitions.AddRange(
                services
                    .SelectMany(static it => ListItems(it.Value))
                    .Cast<ObjectNode>()
                    .Select(it => Definition(it, file.Path))
            );
        }

        return null;
    }

    private static bool IsDefinition(string key) =>
        key.ToUpperInvariant() is "SERVICE" or "SERVICES" or "CHECK" or "CHECKS";

    private static string? ValidateBlocks(List<ObjectEntry> services) =>
        services.SelectMany(static it => ListItems(it.Value)).FirstOrDefault(static it => it is not ObjectNode)
            is { } other
            ? $"At {other.Position}: a service must be a block, not a {other.GoKind}"
            : null;

    /// <summary>Rejects the parts that a registration would lose. Without its check, a dead service would be healthy.</summary>
    private static string? ValidateUse(ObjectNode root, List<ObjectEntry> services) =>
        root.Entries.FirstOrDefault(static it =>
            (IsNamed(it, "check") || IsNamed(it, "checks")) && ListItems(it.Value).Count > 0
        )
            is { } check
            ? $"At {check.Position}: this command cannot register a check outside of a service. Move the check into the "
                + "\"service\" block, or put the file into the agent's configuration directory"
            : Repeated.Validate(new(root.Position, services));

    private static NamedDefinition Definition(ObjectNode node, string path) =>
        new(ReadText(node, "name"), ReadText(node, "id"), DefinitionJson.Encode(node), path);

    private static string ReadText(ObjectNode node, string key) => node.Find(key) is TextNode text ? text.Text : "";
}
