using System.Text.Json;
using Praetor.Apply.Types;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Files;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;

namespace Praetor.Apply;

/// <summary>The desired state that a directory defines.</summary>
internal sealed class StateDirectory(string root, Problems problems)
{
    public Manifest Manifest { get; set; } = new("", new Coverage([]));

    /// <summary>The objects that have a file, by their keys.</summary>
    public Dictionary<string, ManagedObject> Objects { get; } = [];

    /// <summary>The objects that <c>prune.txt</c> names, by their keys.</summary>
    public Dictionary<string, ManagedObject> Pruned { get; } = [];

    public string Root { get; } = HostPath.ResolveIfPossible(root);

    public bool HasManifest => Path.Exists(Path.Join(Root, Manifest.FileName));

    /// <summary>Whether a file or directory belongs to git or to an editor, or describes the directory for people.</summary>
    public static bool IsIgnored(string name) =>
        name.StartsWith('.') || name == "README.md" || EditorFiles.Contains(name);

    /// <exception cref="CommandException">A file is unreadable or invalid.</exception>
    public void Read()
    {
        if (!HasManifest)
        {
            throw new CommandException(
                $"Error: {Path.Join(root, Manifest.FileName)} does not exist. Pass a directory that \"praetor export\" has created."
            );
        }

        ReadFile(
            Manifest.FileName,
            bytes => Manifest = Manifest.Parse(UserInput.ToText(bytes, Manifest.FileName), problems)
        );
        problems.RequireNoErrors();
        ReadObjects();
    }

    /// <summary>Reads all files but <c>apply.hcl</c>.</summary>
    /// <exception cref="CommandException">A file is unreadable or invalid.</exception>
    public void ReadObjects()
    {
        foreach (var entry in List(""))
        {
            ReadTopLevel(entry);
        }

        foreach (var item in Pruned.Values.Where(it => Objects.ContainsKey(it.Key)))
        {
            problems.AddError(
                item.File,
                $"{item.Path} is also defined in {Objects[item.Key].File}. Remove one of them"
            );
        }

        ExternalType.RequireAgreement(Objects.Values, problems);
        problems.RequireNoErrors();
    }

    private void ReadTopLevel(FileSystemInfo entry)
    {
        var name = entry.Name;
        if (ObjectType.ParsePath($"{name}/") is { } prefix)
        {
            ReadTree(prefix.Type, entry, name);
        }
        else if (name.Equals(PruneList.FileName, StringComparison.OrdinalIgnoreCase))
        {
            ReadFile(name, bytes => AddPruned(UserInput.ToText(bytes, name)));
        }
        else if (name == KvType.ListFileName)
        {
            ReadFile(
                name,
                bytes => KvType.ParseList(UserInput.ToText(bytes, name)).ForEach(it => Add(it, name)),
                SizeLimits.Files.ImportBytes
            );
        }
        else if (
            name != Manifest.FileName
            && !IsIgnored(name)
            && (entry is DirectoryInfo || entry.Extension is ".hcl" or ".json")
        )
        {
            var known = string.Join(", ", ObjectType.All.Select(static it => it.Directory));
            problems.AddWarning(name, $"ignored, because objects belong into the directories {known}");
        }
    }

    private void ReadTree(ObjectType type, FileSystemInfo entry, string path)
    {
        if (entry is not DirectoryInfo || IsLink(entry))
        {
            ReadObject(type, entry, path);
            return;
        }

        foreach (var child in List(path))
        {
            if (!IsIgnored(child.Name))
            {
                ReadTree(type, child, $"{path}/{child.Name}");
            }
            else if (type == ObjectType.Kv && child.Name is not (['.', 'g', 'i', 't', ..] or ".keep" or ".DS_Store"))
            {
                problems.AddWarning(
                    $"{path}/{child.Name}",
                    $"ignored. If this is a key, put it into {KvType.ListFileName}"
                );
            }
        }
    }

    private void ReadObject(ObjectType type, FileSystemInfo entry, string path)
    {
        var name = path[Math.Min(path.Length, type.Directory.Length + 1)..];
        var extension = entry.Extension.ToUpperInvariant();
        if (name.Length == 0)
        {
            problems.AddError(path, "this must be a directory, and not a file or a symbolic link");
        }
        else if (type == ObjectType.Kv)
        {
            ReadFile(entry, path, bytes => Add(new ManagedObject(type, name) { Value = bytes }, path));
        }
        else if (extension == ".JSON" || (extension == ".HCL" && type.AcceptsHcl) || IsLink(entry))
        {
            name = Uri.UnescapeDataString(name[..^extension.Length]);
            ReadFile(
                entry,
                path,
                bytes => Add(type.Parse(name, UserInput.ToText(bytes, path), extension == ".HCL"), path)
            );
        }
        else if (extension != ".MD")
        {
            problems.AddError(path, $"the name must end with {(type.AcceptsHcl ? ".hcl or " : "")}.json");
        }
    }

    private void Add(ManagedObject item, string file)
    {
        item = item with { File = file };
        if (IsCovered(item) && !Objects.TryAdd(item.Key, item))
        {
            problems.AddError(file, $"{item.Path} is also defined in {Objects[item.Key].File}. Remove one of them");
        }
    }

    private void AddPruned(string text)
    {
        foreach (var item in PruneList.Parse(text, problems).Where(IsCovered))
        {
            Pruned[item.Key] = item;
        }
    }

    private bool IsCovered(ManagedObject item)
    {
        if (Manifest.Covers.Includes(item))
        {
            return true;
        }

        problems.AddError(item.File, $"{item.Path} is outside of \"covers\". Add its prefix in {Manifest.FileName}");
        return false;
    }

    private List<FileSystemInfo> List(string path)
    {
        try
        {
            var entries = new DirectoryInfo(Path.Join(Root, path)).EnumerateFileSystemInfos();
            return [.. entries.OrderBy(static it => it.Name, StringComparer.Ordinal)];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            problems.AddError(path.Length > 0 ? path : root, failure.Message);
            return [];
        }
    }

    private void ReadFile(string path, Action<byte[]> parse, int bytesMax = SizeLimits.Files.FileBytes) =>
        ReadFile(new FileInfo(Path.Join(Root, path)), path, parse, bytesMax);

    private void ReadFile(
        FileSystemInfo entry,
        string path,
        Action<byte[]> parse,
        int bytesMax = SizeLimits.Files.FileBytes
    )
    {
        try
        {
            // A link in a pull request could make CI print or upload one of its own files.
            if (IsLink(entry))
            {
                problems.AddError(path, "symbolic links are not allowed. Replace the link with a file");
                return;
            }

            using var file = HostFile.OpenRead(entry.FullName);
            parse(UserInput.ReadBytes(file, path, bytesMax));
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or JsonFormatException or JsonException)
        {
            problems.AddError(path, (failure as UserInputException)?.Reason ?? failure.Message);
        }
    }

    private static bool IsLink(FileSystemInfo entry) =>
        entry.Attributes.HasFlag(FileAttributes.ReparsePoint) && entry.LinkTarget is not null;
}
