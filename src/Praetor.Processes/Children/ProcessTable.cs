using System.Globalization;

namespace Praetor.Processes.Children;

/// <summary>Finds the children of processes in Linux's <c>/proc</c>. On other systems, it finds none.</summary>
internal static class ProcessTable
{
    /// <summary>Whether <c>/proc</c> is mounted, and uses the process IDs of this process's namespace.</summary>
    public static bool IsAvailable { get; } =
        KernelFile.Number(KernelFile.Text("/proc/self/stat")) == Environment.ProcessId;

    // A kernel without CONFIG_PROC_CHILDREN lacks this file.
    private static readonly bool HasChildLists = File.Exists($"/proc/self/task/{Environment.ProcessId}/children");

    /// <summary>Lists the children of all these processes. Pass many at once, because one call may read all of /proc.</summary>
    public static List<int> ListChildren(List<int> parents)
    {
        if (!IsAvailable)
        {
            return [];
        }

        return HasChildLists ? [.. parents.SelectMany(ReadChildLists)] : SearchChildren(parents);
    }

    /// <summary>Returns the letter of a process's state. A missing process counts as a zombie (Z), which has exited.</summary>
    public static char ReadState(int id) => IsAvailable && ReadStatus(id) is [[var state], ..] ? state : 'Z';

    /// <summary>Finds the children by the parent ID of every process.</summary>
    internal static List<int> SearchChildren(List<int> parents)
    {
        var wanted = parents.ToHashSet();
        return
        [
            .. KernelFile
                .Entries("/proc")
                .Select(static directory => ParseId(Path.GetFileName(directory)))
                .Where(id => id > 0 && ReadStatus(id) is [_, var parent, ..] && wanted.Contains(ParseId(parent))),
        ];
    }

    // Each thread lists the children that it has started.
    private static IEnumerable<int> ReadChildLists(int id) =>
        KernelFile
            .Entries($"/proc/{id}/task")
            .SelectMany(static thread =>
                KernelFile.Text($"{thread}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries)
            )
            .Select(static child => int.Parse(child, CultureInfo.InvariantCulture));

    // The state and the parent ID follow the name, which is in parentheses and may contain any character.
    private static string[] ReadStatus(int id) =>
        KernelFile.Text($"/proc/{id}/stat").Split(')')[^1].Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static int ParseId(string text) => int.TryParse(text, CultureInfo.InvariantCulture, out var id) ? id : 0;
}
