using System.Runtime.InteropServices;

namespace Praetor.Processes.Self;

/// <summary>
/// How many file descriptors this process may have. Shells and systemd start processes with a soft limit of 1,024, for
/// the sake of programs that use select(2), and leave it to the others to raise it up to the hard limit. Go programs do
/// so at start.
/// </summary>
public static partial class OpenFileLimit
{
    // RLIMIT_NOFILE.
    private static readonly int OpenFiles = OperatingSystem.IsMacOS() ? 8 : 7;

    /// <summary>The limit in force; null where there is none, or none that we know how to read.</summary>
    public static int? Current =>
        !OperatingSystem.IsWindows() && GetLimit(OpenFiles, out var limit) == 0
            ? (int)Math.Min(limit.Soft, int.MaxValue)
            : null;

    /// <summary>The soft limit before <see cref="Raise"/>, which children get back. Null if it was not raised.</summary>
    internal static ulong? Inherited { get; private set; }

    /// <summary>
    /// Raises the soft limit to the hard limit. The agent and the template renderer call it once, before they open
    /// anything. If it fails, the old limit stays, and <see cref="Current"/> reports it.
    /// </summary>
    public static void Raise()
    {
        if (!OperatingSystem.IsWindows() && GetLimit(OpenFiles, out var limit) == 0 && limit.Soft < limit.Hard)
        {
            Inherited = limit.Soft;
            Set(limit.Hard);
        }
    }

    internal static void Set(ulong soft)
    {
        if (GetLimit(OpenFiles, out var limit) == 0)
        {
            _ = SetLimit(OpenFiles, limit with { Soft = soft });
        }
    }

    [LibraryImport("libc", EntryPoint = "getrlimit")]
    private static partial int GetLimit(int resource, out Limit limit);

    [LibraryImport("libc", EntryPoint = "setrlimit")]
    private static partial int SetLimit(int resource, in Limit limit);

    // rlim_t is as wide as a pointer on the 64-bit systems that we build for.
    private readonly record struct Limit(ulong Soft, ulong Hard);
}
