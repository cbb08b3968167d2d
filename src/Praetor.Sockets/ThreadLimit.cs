using System.Globalization;
using Praetor.Files;

namespace Praetor.Sockets;

/// <summary>
/// Reads how many threads the control groups of this process permit (<c>pids.max</c> in cgroups(7)). For example,
/// <c>docker run --pids-limit</c> and systemd's <c>TasksMax</c> set this limit.
/// </summary>
internal static class ThreadLimit
{
    /// <summary>Returns the lowest limit, or <see cref="int.MaxValue"/> if none is visible.</summary>
    /// <param name="root">The directory that contains <c>proc</c> and <c>sys</c>.</param>
    public static int Read(string root)
    {
        var lowest = int.MaxValue;
        foreach (var line in ReadOrEmpty(Path.Join(root, "proc/self/cgroup")).Split('\n'))
        {
            // Version 2 of control groups names no controller.
            if (line.Split(':', 3) is not [_, ("" or "pids") and var controller, var own])
            {
                continue;
            }

            for (var group = own; group is not null; group = Path.GetDirectoryName(group))
            {
                var text = ReadOrEmpty(Path.Join(root, "sys/fs/cgroup", controller, group, "pids.max"));
                if (int.TryParse(text, CultureInfo.InvariantCulture, out var limit))
                {
                    lowest = Math.Min(lowest, limit);
                }
            }
        }

        return lowest;
    }

    private static string ReadOrEmpty(string path)
    {
        try
        {
            return File.Exists(path) ? HostFile.ReadSystemText(path) : "";
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // A sandbox may hide these files.
            return "";
        }
    }
}
