using System.Globalization;
using Praetor.Foundation.Diagnostics;
using Praetor.Processes;

namespace Praetor.Platform.Machine;

/// <summary>The threads of this process, from <c>/proc/self/task</c>; none outside of Linux.</summary>
public static class ThreadUses
{
    // USER_HZ, the unit of the times in /proc. It does not depend on the kernel's tick rate.
    private const int TicksPerSecond = 100;

    /// <summary>Lists the current threads. Threads that exit during the call are omitted.</summary>
    public static IReadOnlyList<ThreadUse> Read() =>
        [
            .. KernelFile
                .Entries("/proc/self/task")
                .Select(static directory => Parse(KernelFile.Text(directory + "/stat")))
                .OfType<ThreadUse>()
                .OrderBy(static thread => thread.Id),
        ];

    /// <summary>Reads a line such as <c>7 (name) S 1 7 ...</c>; see proc_pid_stat(5).</summary>
    internal static ThreadUse? Parse(string line)
    {
        // The name may hold spaces and parentheses.
        var (open, close) = (line.IndexOf('(', StringComparison.Ordinal), line.LastIndexOf(')'));
        if (open < 0 || close < open || line[(close + 1)..].Split(' ') is not { Length: > 13 } fields)
        {
            return null;
        }

        var ticks = KernelFile.Number(fields[12]) + KernelFile.Number(fields[13]);
        return new ThreadUse(
            int.Parse(line.AsSpan(0, open).Trim(), CultureInfo.InvariantCulture),
            line[(open + 1)..close],
            fields[1] switch
            {
                "R" => "running",
                "S" => "sleeping",
                "D" => "disk wait",
                var other => other,
            },
            TimeSpan.FromSeconds(ticks / TicksPerSecond)
        );
    }
}
