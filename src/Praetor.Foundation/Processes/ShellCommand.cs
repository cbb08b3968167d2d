using System.Diagnostics;

namespace Praetor.Foundation.Processes;

/// <summary>A command that an operator gave, run by a shell or directly.</summary>
public static class ShellCommand
{
    /// <param name="command">The command and its arguments; not empty.</param>
    /// <param name="usesShell">Whether to join the arguments into one line and run it in a shell.</param>
    public static ProcessStartInfo StartInfo(IReadOnlyList<string> command, bool usesShell)
    {
        if (!usesShell)
        {
            return new ProcessStartInfo(command[0], command.Skip(1));
        }

        var line = string.Join(' ', command);
        // cmd does not read the escapes of an argument list. With /S it removes the outer quotes and leaves the line as
        // it is.
        return OperatingSystem.IsWindows()
            ? new ProcessStartInfo("cmd", $"/S /C \"{line}\"")
            : new ProcessStartInfo("/bin/sh", ["-c", line]);
    }
}
