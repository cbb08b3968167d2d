using Praetor.Files;
using Praetor.Foundation.Files;
using Praetor.Foundation.Hcl;
using Praetor.RestClient;

namespace Praetor.Cli.Running;

/// <summary>A parsed configuration file in HCL or JSON.</summary>
internal sealed record ConfigFile(string Path, ObjectNode Root)
{
    /// <summary>Adds a file to the list, or the files of a directory in the order of their names.</summary>
    /// <returns>Consul's error text, or null.</returns>
    public static string? Read(string path, List<ConfigFile> files)
    {
        var resolved = HostPath.ResolveIfPossible(path);
        if (!Directory.Exists(resolved))
        {
            return IsConfiguration(path) || !File.Exists(resolved)
                ? ReadFile(path, files)
                : $"file {path} has unknown extension; must be .hcl or .json, or config format must be set";
        }

        string[] entries;
        try
        {
            entries = Directory.GetFiles(HostPath.ResolveParents(path));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"config: Readdir failed on {path}. {failure.Message}";
        }

        foreach (
            var file in entries
                .Where(static it => IsConfiguration(it) && !EditorFiles.Contains(it))
                .Order(StringComparer.Ordinal)
        )
        {
            if (ReadFile(file, files) is { } error)
            {
                return error;
            }
        }

        return null;
    }

    /// <summary>
    /// Rejects a key at the top level that neither the command nor an agent knows, such as a misspelled block. An
    /// agent's keys are skipped, because the file may be the agent's own.
    /// </summary>
    public string? ValidateKeys(Func<string, bool> isAgentKey, params string[] ownKeys) =>
        Root.Entries.FirstOrDefault(it =>
            !ownKeys.Contains(it.Key, StringComparer.OrdinalIgnoreCase) && !isAgentKey(it.Key)
        )
            is { } unknown
            ? $"failed to parse {Path}: invalid config key {unknown.Key}. Put the settings into a \"{ownKeys[0]}\" block"
            : null;

    private static bool IsConfiguration(string path) =>
        path.EndsWith(".json", StringComparison.Ordinal) || path.EndsWith(".hcl", StringComparison.Ordinal);

    private static string? ReadFile(string path, List<ConfigFile> files)
    {
        string text;
        try
        {
            text = HostFile.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"config: Open failed on {path}. {FileFailure.Opening(path, failure)}";
        }

        var isRead = path.EndsWith(".json", StringComparison.Ordinal)
            ? JsonTree.TryRead(text, out var root, out var error)
            : HclTree.TryRead(text, out root, out error);
        if (!isRead)
        {
            return $"failed to parse {path}: {error}";
        }

        files.Add(new ConfigFile(path, root));
        return null;
    }
}
