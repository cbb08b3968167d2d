using System.Runtime.InteropServices;

namespace Praetor.Platform.Processes;

/// <summary>How the kernel treats signals for which the process has no handler.</summary>
public static partial class SignalDispositions
{
    private const int Hangup = 1;
    private const int Interrupt = 2;
    private const int BrokenPipe = 13;
    private const nint Default = 0;

    /// <summary>
    /// Undoes what the parent process ignored: a shell ignores SIGINT for background jobs, and nohup ignores SIGHUP.
    /// .NET leaves an ignored signal ignored even where a handler is registered, so this runs before the first
    /// registration.
    /// </summary>
    public static void RestoreDefaults()
    {
        if (!OperatingSystem.IsWindows())
        {
            _ = Signal(Hangup, Default);
            _ = Signal(Interrupt, Default);

            // .NET ignores SIGPIPE, and commands would inherit that: a loop that writes into "head" would never end. A
            // handler is not inherited. It must be native code without an effect.
            _ = Signal(BrokenPipe, NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "getpid"));
        }
    }

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint Signal(int number, nint handler);
}
