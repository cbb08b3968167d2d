using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Praetor.Processes.Self;

/// <summary>
/// Opens the standard streams, without buffers. Each method decides what a failed write means. <see cref="Console"/>
/// would hide a broken pipe, write an escape sequence to a terminal, and turn the terminal's echo off.
/// </summary>
public static partial class StandardStreams
{
    // The values of F_GETFD and O_RDWR.
    private const int GetFlags = 1;
    private const int ReadAndWrite = 2;

    public static bool IsInputTerminal => !Console.IsInputRedirected;

    public static bool IsOutputTerminal => !Console.IsOutputRedirected;

    public static bool IsErrorTerminal => !Console.IsErrorRedirected;

    /// <summary>
    /// Opens <c>/dev/null</c> for each stream that the parent has closed, as Go does. Otherwise, a socket or a data
    /// file would get the descriptor, and the log with it. Call this before anything is opened.
    /// </summary>
    public static void FillClosed()
    {
        for (var descriptor = 0; descriptor <= 2 && !OperatingSystem.IsWindows(); descriptor++)
        {
            if (Control(descriptor, GetFlags) < 0)
            {
                // The kernel chooses the lowest free descriptor.
                _ = OpenFile("/dev/null", ReadAndWrite);
            }
        }
    }

    public static Stream OpenInput()
    {
        if (!IsInherited(0))
        {
            return Stream.Null;
        }

        return Console.IsInputRedirected || OperatingSystem.IsWindows()
            ? Console.OpenStandardInput()
            : new FileStream(new SafeFileHandle(0, ownsHandle: false), FileAccess.Read, bufferSize: 0);
    }

    /// <summary>Opens standard output for a command. A failed write throws an <see cref="OutputException"/>.</summary>
    public static Stream OpenResults() => Open(1, static failure => throw new OutputException(failure));

    /// <summary>Opens standard error. A failed write is dropped, because there is no place to report it.</summary>
    public static Stream OpenDiagnostics() => Open(2, static _ => { });

    /// <summary>Opens standard output for a log. A failed write throws an <see cref="IOException"/>.</summary>
    public static Stream OpenOutputLog() => Open(1, static failure => throw failure);

    /// <summary>Opens standard error for a log. A failed write throws an <see cref="IOException"/>.</summary>
    public static Stream OpenErrorLog() => Open(2, static failure => throw failure);

    private static Stream Open(int descriptor, Action<IOException> fail) =>
        IsInherited(descriptor) ? new DescriptorStream(descriptor, fail) : Stream.Null;

    // The runtime can take a closed descriptor before the entry point runs. Its own descriptors have FD_CLOEXEC.
    private static bool IsInherited(int descriptor) =>
        OperatingSystem.IsWindows() || Control(descriptor, GetFlags) == 0;

    [LibraryImport("libc", EntryPoint = "fcntl")]
    private static partial int Control(int descriptor, int command);

    [LibraryImport("libc", EntryPoint = "open", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int OpenFile(string path, int flags);
}
