using Praetor.Configuration.Keys;
using Praetor.Configuration.Schema;
using Praetor.Foundation.Decoding;
using Praetor.Foundation.Files;
using Praetor.Foundation.Hcl;
using Praetor.Foundation.Text;

namespace Praetor.Configuration.Sources;

/// <summary>Reads configuration files and directories; errors and warnings go to the given lists.</summary>
internal sealed class SourceReader(
    IConfigFiles files,
    string format,
    List<ConfigProblem> problems,
    List<string> warnings
)
{
    /// <summary>The configuration of the file, or of each file of the directory in byte order of the names.</summary>
    public IEnumerable<RawConfig> Read(string path)
    {
        switch (files.Examine(path, out var error))
        {
            case ConfigPathKind.File when DetectFormat(path) is null:
                problems.Add(
                    new($"file {path} has unknown extension; must be .hcl or .json, or config format must be set", "")
                );
                return [];
            case ConfigPathKind.File:
                return ReadAll([path]);
            case ConfigPathKind.DirectoryPath when files.List(path, out error) is { } inside:
                var names = inside.Order(StringComparer.Ordinal).Where(IsOriginal);
                return ReadAll([.. names.Select(FollowLink).Where(IsConfiguration)]);
            case ConfigPathKind.DirectoryPath:
                problems.Add(new($"config: Readdir failed on {path}. {error}", ""));
                return [];
            default:
                problems.Add(new($"config: Open failed on {path}. open {path}: {error}", ""));
                return [];
        }
    }

    /// <summary>The configuration in a text, or null if it cannot be parsed.</summary>
    public RawConfig? Parse(string source, string text, bool json)
    {
        // An empty file is valid and sets nothing, even in JSON format.
        var read =
            json && !string.IsNullOrWhiteSpace(text)
                ? JsonTree.TryRead(text, out var node, out var error)
                : HclTree.TryRead(text, out node, out error);
        if (!read)
        {
            problems.Add(new($"failed to parse {source}: {error}", "") { Source = source });
            return null;
        }

        // A later value also overrides an earlier one across files, so an error would stop agents that work.
        if (RepeatedKeys.OfSingleValues.Validate(node) is { } repeated)
        {
            warnings.Add($"{source}: {repeated}. The last value applies");
        }

        // Consul reads `services` before `service`, and `checks` before `check`. The order decides the ports of
        // sidecars, and which of two definitions with the same ID wins.
        node = node with
        {
            Entries = [.. node.Entries.OrderBy(static it => it.Key.ToUpperInvariant() is "SERVICE" or "CHECK")],
        };
        var errors = new DecodeErrors();
        var raw = AgentKeys.Schema.Decode(node, "", source, errors);
        if (errors.WrongValuesText is { Length: > 0 } wrong)
        {
            problems.Add(new($"failed to parse {source}: {wrong}", "") { Source = source });
        }

        if (errors.UnknownKeys is { Count: > 0 } unknown)
        {
            problems.Add(
                new(
                    $"failed to parse {source}: "
                        + MultiError.Format([.. unknown.Select(key => $"invalid config key {key}")]),
                    unknown[0]
                )
                {
                    Source = source,
                }
            );
        }

        if (errors.SpellingConflict is { } conflict)
        {
            problems.Add(new($"failed to parse {source}: {conflict}", "") { Source = source });
        }

        warnings.AddRange(DeprecatedKeys.Apply(raw));
        return raw;
    }

    private IEnumerable<RawConfig> ReadAll(IReadOnlyList<string> paths)
    {
        foreach (var path in paths)
        {
            if (files.Read(path, out var error) is not { } text)
            {
                problems.Add(new($"config: ReadFile failed on {path}: {error}", "") { Source = path });
            }
            else if (Parse(path, text, DetectFormat(path) == "json") is { } raw)
            {
                yield return raw;
            }
        }
    }

    /// <summary>
    /// In a directory, Consul takes the format of a symbolic link from the name of its target. If that name has no known
    /// extension, Consul skips the file, whereas Praetor uses the name of the link.
    /// </summary>
    private string FollowLink(string path)
    {
        var target = files.ResolveLinks(path);
        return DetectFormat(target) is { } actual && actual != DetectFormat(path) ? target : path;
    }

    private bool IsOriginal(string path)
    {
        if (!EditorFiles.Contains(path))
        {
            return true;
        }

        if (IsConfiguration(path))
        {
            warnings.Add($"skipping file {path}, because its name is that of a backup, a lock file or a hidden file");
        }

        return false;
    }

    private bool IsConfiguration(string path)
    {
        if (DetectFormat(path) is not null)
        {
            return true;
        }

        warnings.Add($"skipping file {path}, extension must be .hcl or .json, or config format must be set");
        return false;
    }

    private string? DetectFormat(string path)
    {
        if (format.Length > 0)
        {
            return format;
        }

        if (path.EndsWith(".json", StringComparison.Ordinal))
        {
            return "json";
        }

        if (path.EndsWith(".hcl", StringComparison.Ordinal))
        {
            return "hcl";
        }

        return null;
    }
}
