using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;

namespace Praetor.Probes;

/// <summary>
/// Kills background processes that keep a command's output open. They are no longer its descendants once their parent
/// has exited, and .NET cannot start a command in its own process group. Linux only.
/// </summary>
internal static class OrphanedWriters
{
    /// <summary>Kills each process whose standard output or standard error is one of these pipes.</summary>
    public static void Kill(params Stream[] outputs)
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        var pipes = outputs
            .OfType<PipeStream>()
            .Select(static pipe => TargetOf("/proc/self", pipe.SafePipeHandle.DangerousGetHandle()))
            .Where(static name => name is not null)
            .ToList();
        foreach (var directory in Directory.EnumerateDirectories("/proc"))
        {
            if (
                int.TryParse(Path.GetFileName(directory), CultureInfo.InvariantCulture, out var id)
                && id != Environment.ProcessId
                && (pipes.Contains(TargetOf(directory, 1)) || pipes.Contains(TargetOf(directory, 2)))
            )
            {
                Kill(id);
            }
        }
    }

    /// <summary>
    /// What a descriptor refers to: both ends of a pipe are <c>pipe:[INODE]</c>. Null if the process is gone or another
    /// user's.
    /// </summary>
    private static string? TargetOf(string process, nint descriptor) =>
        new FileInfo($"{process}/fd/{descriptor}").LinkTarget;

    private static void Kill(int id)
    {
        try
        {
            using var process = Process.GetProcessById(id);
            process.Kill();
        }
        catch (Exception failure) when (failure is ArgumentException or Win32Exception)
        {
            // The process has exited, or now belongs to another user.
        }
    }
}
