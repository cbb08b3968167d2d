using System.Text;
using Praetor.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Cli.Completion;

/// <summary>A shell's startup file, to which the lines for completion are appended.</summary>
/// <param name="path">The file. Its other lines are the user's.</param>
/// <param name="lines">The lines to add. Only the last line is specific to this program.</param>
internal sealed class ShellFile(string path, IReadOnlyList<string> lines)
{
    // The file may have any encoding. Latin-1 preserves every byte.
    private static readonly Encoding Bytes = Encoding.Latin1;

    /// <summary>Adds the lines that are not there yet.</summary>
    public void Install()
    {
        var text = File.Exists(path) ? Bytes.GetString(HostFile.ReadAllBytes(path)) : "";
        var present = text.Split('\n');
        var missing = lines.Select(Encoded).Where(line => !present.Contains(line)).ToList();
        if (missing.Count > 0)
        {
            HostFile.CreateDirectory(Path.GetDirectoryName(path) ?? "", FileModes.PublicDirectory);
            var start = text.Length == 0 || text.EndsWith('\n') ? "" : "\n";
            using var file = new StreamWriter(path, Bytes, FileModes.ForWriting(FileMode.Append, FileModes.Public));
            file.Write($"{start}{string.Join('\n', missing)}\n");
        }
    }

    /// <summary>Removes the last of the lines. Other programs may depend on the lines before it.</summary>
    public void Uninstall()
    {
        if (!File.Exists(path))
        {
            return;
        }

        var text = Bytes.GetString(HostFile.ReadAllBytes(path));
        var ours = Encoded(lines[^1]);
        var left = string.Join('\n', text.Split('\n').Where(line => line != ours));
        if (left != text)
        {
            // Write in place, because the file may be a symbolic link into a directory under version control.
            File.WriteAllText(path, left, Bytes);
        }
    }

    private static string Encoded(string line) => Bytes.GetString(Encoding.UTF8.GetBytes(line));
}
