using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Praetor.Platform.Storage;

/// <summary>
/// Opens a file with an exclusive lock, which the kernel drops with the process: a sharing mode on Windows, and
/// flock(2) elsewhere. The executable turns off the flock that .NET takes for every file (Praetor.csproj), so
/// <see cref="FileShare.None"/> alone would lock nothing there.
/// </summary>
internal static partial class LockedFile
{
    // LOCK_EX | LOCK_NB.
    private const int ExclusiveWithoutWaiting = 2 | 4;

    /// <exception cref="IOException">It cannot be opened, or <see cref="DiskFailure.IsHeldByAnother"/>.</exception>
    public static FileStream Open(string fullPath)
    {
        var file = PrivateFile.Open(fullPath, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        if (OperatingSystem.IsWindows() || Lock(file.SafeFileHandle, ExclusiveWithoutWaiting) == 0)
        {
            return file;
        }

        var error = Marshal.GetLastPInvokeError();
        var failure = new IOException(Marshal.GetPInvokeErrorMessage(error), error);
        if (!DiskFailure.IsHeldByAnother(failure))
        {
            // Continue without a lock if the file system has none, as on some network mounts.
            return file;
        }

        file.Dispose();
        throw failure;
    }

    [LibraryImport("libc", EntryPoint = "flock", SetLastError = true)]
    private static partial int Lock(SafeFileHandle handle, int operation);
}
