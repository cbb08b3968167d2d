using Praetor.Platform.Machine;

namespace Praetor.Platform.Processes;

/// <summary>
/// The name under which this process was started, which is that of the link if it was started through one.
/// </summary>
public static class ProgramName
{
    /// <summary>Returns the name without its directory and extension.</summary>
    public static string Read() =>
        Path.GetFileNameWithoutExtension(
            // Unless it is compiled ahead of time, .NET replaces the first argument by the path of the assembly.
            KernelFile.Text("/proc/self/cmdline")
                is { Length: > 0 } line
                ? line.Split('\0', 2)[0]
                : Environment.GetCommandLineArgs()[0]
        );
}
