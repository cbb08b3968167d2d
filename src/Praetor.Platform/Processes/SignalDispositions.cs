using System.Runtime.InteropServices;

namespace Praetor.Platform.Processes;

/// <summary>How the kernel treats signals for which the process has no handler.</summary>
public static partial class SignalDispositions
{
    private const int Hangup = 1;
    private const int Interrupt = 2;
    private const int LastRealTimeSignal = 64;
    private const nint Default = 0;

    // The numbers differ between systems. On macOS, the runtime itself handles SIGUSR1.
    // USR1, USR2, PIPE, ALRM, XCPU, XFSZ, VTALRM, PROF, IO and PWR.
    private static readonly int[] HarmlessOnLinux = [10, 12, 13, 14, 24, 25, 26, 27, 29, 30];

    // PIPE, ALRM, XCPU, XFSZ, VTALRM, PROF and USR2.
    private static readonly int[] HarmlessOnMacOS = [13, 14, 24, 25, 26, 27, 31];

    /// <summary>
    /// Lets the process survive the signals that have no effect on a Go program (see Go's package os/signal). Call it
    /// before any handler is registered.
    /// </summary>
    /// <remarks>
    /// The signals get a handler without an effect instead of being ignored, because child processes would inherit an
    /// ignored signal. For example, with SIGPIPE ignored, a script's loop that writes into <c>head</c> never exits.
    /// </remarks>
    public static void SurviveHarmlessSignals()
    {
        if (OperatingSystem.IsWindows())
        {
            return;
        }

        // A handler must be native code.
        var noEffect = NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "getpid");
        // The runtime uses the first real-time signal to suspend threads.
        var numbers = OperatingSystem.IsLinux()
            ? HarmlessOnLinux.Concat(Enumerable.Sequence(FirstRealTimeSignal() + 1, LastRealTimeSignal, 1))
            : HarmlessOnMacOS;
        foreach (var number in numbers)
        {
            _ = Signal(number, noEffect);
        }
    }

    /// <summary>
    /// Stops ignoring SIGINT, which a shell ignores for background jobs. .NET leaves an ignored signal ignored even if
    /// a handler is registered, so call this before the first registration.
    /// </summary>
    public static void RestoreInterrupt() => Restore(Interrupt);

    /// <summary>
    /// Stops ignoring SIGHUP, which <c>nohup</c> ignores. Only a command that survives this signal may call it.
    /// </summary>
    public static void RestoreHangup() => Restore(Hangup);

    private static void Restore(int number)
    {
        if (!OperatingSystem.IsWindows())
        {
            _ = Signal(number, Default);
        }
    }

    [LibraryImport("libc", EntryPoint = "__libc_current_sigrtmin")]
    private static partial int FirstRealTimeSignal();

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint Signal(int number, nint handler);
}
