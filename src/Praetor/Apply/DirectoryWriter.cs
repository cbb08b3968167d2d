using System.Text;
using Praetor.Apply.Types;
using Praetor.Cli.Kv;
using Praetor.Cli.Running;
using Praetor.Files;
using Praetor.Foundation.Storage;
using Praetor.Model.Kv;

namespace Praetor.Apply;

/// <summary>Adds files for the covered objects that have none. It replaces only <c>kv.json</c>, to add entries.</summary>
internal sealed class DirectoryWriter(ClusterState state)
{
    // File systems allow 255 bytes, and the temporary file has a longer name.
    private const int SegmentBytesMax = 200;

    private readonly StateDirectory _directory = state.Directory;
    private readonly HashSet<string> _created = [];

    public int Count { get; private set; }

    /// <summary>Returns the number of exported objects.</summary>
    /// <exception cref="CommandException">A file cannot be written.</exception>
    public int Write()
    {
        var objects = state.ListUnnamed().Where(static it => it.Exemption is null).ToList();
        var paths = FindKeysThatFitFiles(objects.FindAll(static it => it.Type == ObjectType.Kv));
        var files = new List<(string Path, byte[] Content)>();
        var listed = new List<ManagedObject>();
        foreach (var item in objects)
        {
            if (item.Type != ObjectType.Kv)
            {
                var (path, text) = item.Type.Export(item);
                files.Add((ChoosePath(item, $"{item.Type.Directory}/{path}"), Encoding.UTF8.GetBytes(text)));
            }
            else if (paths.Contains(item.Name))
            {
                files.Add((item.Path, item.Value));
            }
            else
            {
                listed.Add(item);
            }
        }

        state.Problems.RequireNoErrors();
        if (!_directory.HasManifest)
        {
            WriteFile(Manifest.FileName, Encoding.UTF8.GetBytes(_directory.Manifest.Format()));
        }

        foreach (var (path, content) in files)
        {
            WriteFile(path, content);
            Count++;
        }

        WriteList(listed);
        return Count;
    }

    private string ChoosePath(ManagedObject item, string path)
    {
        // A config entry can have any file name, so another config entry may already use this one.
        while (item.Type == ObjectType.Config && Exists(path))
        {
            path = $"{path[..^".json".Length]}+.json";
        }

        if (Exists(path) || path.Split('/').Any(StateDirectory.IsIgnored))
        {
            state.Problems.AddError(path, $"this name is not available for {item.Path}. Write its file yourself");
        }

        return path;
    }

    private bool Exists(string path) => Path.Exists(Path.Join(_directory.Root, path));

    /// <summary>The result is the same on every system, because a checkout on macOS or Windows ignores case.</summary>
    private HashSet<string> FindKeysThatFitFiles(List<ManagedObject> entries)
    {
        var existing = _directory.Objects.Values.Where(static it =>
            it.Type == ObjectType.Kv && it.File != KvType.ListFileName
        );
        var candidates = entries
            .Where(static it => it.Flags == 0 && it.Name.Split('/').All(IsPortable))
            .Select(static it => it.Name)
            .ToList();
        var files = existing.Select(static it => it.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var directories = files
            .Concat(candidates)
            .SelectMany(ListParents)
            .Distinct()
            .ToLookup(static it => it, StringComparer.OrdinalIgnoreCase);
        return
        [
            .. candidates.Where(key =>
                !directories.Contains(key)
                && ListParents(key).All(it => !files.Contains(it) && directories[it].First() == it)
                && !Exists($"{ObjectType.Kv.Directory}/{key}")
                && files.Add(key)
            ),
        ];
    }

    private static IEnumerable<string> ListParents(string key) =>
        key.Index().Where(static it => it.Item == '/').Select(it => key[..it.Index]);

    private static bool IsPortable(string segment) =>
        segment is not ("" or [.., '.' or ' '])
        && !StateDirectory.IsIgnored(segment)
        && Encoding.UTF8.GetByteCount(segment) <= SegmentBytesMax
        && !segment.Any(static it => char.IsControl(it) || "\\:*?\"<>|".Contains(it, StringComparison.Ordinal))
        && segment.Split('.')[0].ToUpperInvariant()
            is not (
                "CON"
                or "PRN"
                or "AUX"
                or "NUL"
                or ['C', 'O', 'M', >= '0' and <= '9']
                or ['L', 'P', 'T', >= '0' and <= '9']
            );

    private void WriteList(List<ManagedObject> added)
    {
        if (added.Count == 0)
        {
            return;
        }

        var entries = _directory
            .Objects.Values.Where(static it => it.File == KvType.ListFileName)
            .Concat(added)
            .OrderBy(static it => it.Name, StringComparer.Ordinal)
            .Select(static it => new DirEntry
            {
                Key = it.Name,
                Flags = it.Flags,
                Value = it.Value,
            });
        WriteFile(KvType.ListFileName, [.. ExportedEntry.Write([.. entries]), (byte)'\n']);
        Count += added.Count;
    }

    /// <summary>Renames a complete file into place, because <c>apply</c> would store half of a value.</summary>
    private void WriteFile(string path, byte[] content)
    {
        var target = Path.Join(_directory.Root, path);
        var parent = Path.GetDirectoryName(target) ?? _directory.Root;
        var temporary = Path.Join(parent, ".export.tmp");
        try
        {
            if (_created.Add(parent))
            {
                HostFile.CreateDirectory(parent, FileModes.PublicDirectory);
                File.Delete(temporary);
            }

            using (var file = HostFile.Open(temporary, FileModes.ForWriting(FileMode.CreateNew, FileModes.Public)))
            {
                file.Write(content);
            }

            File.Move(temporary, target, overwrite: true);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new CommandException(
                $"Error writing {target}: {failure.Message} Remove the cause, and run the command again."
            );
        }
    }
}
