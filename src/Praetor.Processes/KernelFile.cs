using System.Globalization;
using System.Text;
using Praetor.Files;

namespace Praetor.Processes;

/// <summary>
/// Reads host information from <c>/proc</c> and <c>/etc</c>. A missing value is returned as empty or zero.
/// </summary>
public static class KernelFile
{
    /// <summary>The whole text without space around it; empty if it cannot be read.</summary>
    public static string Text(string path) => Encoding.UTF8.GetString(ReadBytes(path)).Trim();

    /// <summary>Returns no bytes if the file cannot be read.</summary>
    internal static byte[] ReadBytes(string path)
    {
        try
        {
            return OperatingSystem.IsLinux() ? HostFile.ReadAllBytes(path) : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>
    /// Lists the paths in a directory. The list is empty if it cannot be read, for example after its process has
    /// exited.
    /// </summary>
    public static string[] Entries(string directory)
    {
        try
        {
            return OperatingSystem.IsLinux() ? Directory.GetFileSystemEntries(directory) : [];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return [];
        }
    }

    /// <summary>The values of lines such as <c>MemTotal: 24 kB</c> or <c>ID="debian"</c>, by name.</summary>
    public static SortedList<string, string> Fields(string text, char separator)
    {
        var fields = new SortedList<string, string>(StringComparer.Ordinal);
        foreach (var line in text.Split('\n'))
        {
            if (line.IndexOf(separator, StringComparison.Ordinal) is > 0 and var at)
            {
                fields[line[..at].Trim()] = line[(at + 1)..].Trim().Trim('"');
            }
        }

        return fields;
    }

    /// <summary>The number at the beginning of a text; 0 if there is none.</summary>
    public static double Number(string text) =>
        double.TryParse(text.Split(' ')[0], NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
            ? number
            : 0;
}
