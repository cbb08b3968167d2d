using System.Runtime.InteropServices;

namespace Praetor.Processes.Self;

/// <summary>How the kernel treats signals for which the process has no handler.</summary>
public static partial class SignalDispositions
{
    private const int Hangup = 1;
    private const int Interrupt = 2;
    private const int Quit = 3;
    private const int BrokenPipe = 13;
    private const int Terminate = 15;
    private const int LastRealTimeSignal = 64;
    private const nint Default = 0;
    private const nint Ignored = 1;

    // Enough words for a sigset_t or a struct sigaction of any system.
    private const int StructWords = 32;

    // SIGCHLD and SIG_SETMASK.
    private static readonly int ChildExited = OperatingSystem.IsMacOS() ? 20 : 17;
    private static readonly int ReplaceMask = OperatingSystem.IsMacOS() ? 3 : 2;

    // The numbers differ between systems. On macOS, the runtime itself handles SIGUSR1.
    // USR1, USR2, PIPE, ALRM, XCPU, XFSZ, VTALRM, PROF, IO and PWR.
    private static readonly int[] HarmlessOnLinux = [10, 12, 13, 14, 24, 25, 26, 27, 29, 30];

    // PIPE, ALRM, XCPU, XFSZ, VTALRM, PROF and USR2.
    private static readonly int[] HarmlessOnMacOS = [13, 14, 24, 25, 26, 27, 31];

    /// <summary>
    /// Treats signals as a Go program does (see Go's package os/signal), whatever the parent has ignored or blocked.
    /// Call it on the main thread, before any handler is registered.
    /// </summary>
    /// <remarks>
    /// Harmless signals get a handler without an effect instead of being ignored, because children would inherit an
    /// ignored signal. For example, with SIGPIPE ignored, a script's loop that writes into <c>head</c> never exits.
    /// </remarks>
    public static void Initialize()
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

        StopIgnoring(ChildExited);
        StopIgnoring(Terminate);
        StopIgnoring(Quit);
        _ = SetMask(ReplaceMask, new nint[StructWords], previous: 0);
    }

    /// <summary>Keeps a handler that the runtime has installed.</summary>
    private static void StopIgnoring(int number)
    {
        // The handler is the first field.
        var action = new nint[StructWords];
        if (GetAction(number, next: 0, action) == 0 && action[0] == Ignored)
        {
            Restore(number);
        }
    }

    /// <summary>Terminates this process with SIGPIPE, which shells and systemd do not report. Unix only.</summary>
    public static void RaiseBrokenPipe()
    {
        RestoreBrokenPipe();
        _ = Raise(BrokenPipe);
    }

    /// <summary>Stops ignoring SIGPIPE, which the runtime ignores from its start.</summary>
    internal static void RestoreBrokenPipe() => Restore(BrokenPipe);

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

    [LibraryImport("libc", EntryPoint = "sigaction")]
    private static partial int GetAction(int number, nint next, [Out] nint[] current);

    [LibraryImport("libc", EntryPoint = "pthread_sigmask")]
    private static partial int SetMask(int operation, [In] nint[] blocked, nint previous);

    [LibraryImport("libc", EntryPoint = "raise")]
    private static partial int Raise(int number);

    [LibraryImport("libc", EntryPoint = "signal")]
    private static partial nint Signal(int number, nint handler);
}
