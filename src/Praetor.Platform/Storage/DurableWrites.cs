using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Praetor.Platform.Storage;

/// <summary>
/// Makes files and directories durable with the call that each system has for it. On Linux that is fdatasync for a
/// file, which avoids writing its timestamps. On macOS it is F_FULLFSYNC, because fsync leaves the data in the drive's
/// cache. On Windows it is FlushFileBuffers.
/// </summary>
public static partial class DurableWrites
{
    private const int InterruptedCall = 4;
    private const int FullSyncOnMacOS = 51;

    // SYNC_FILE_RANGE_WRITE. The flags that wait would consume the error that the sync has to report.
    private const uint WriteWithoutWaiting = 2;

    // GENERIC_WRITE, which flushing needs, and FILE_FLAG_BACKUP_SEMANTICS, which opening a directory needs.
    private const uint WriteOnWindows = 0x40000000;
    private const uint DirectoryOnWindows = 0x02000000;

    // O_RDONLY | O_CLOEXEC.
    private static readonly int OpenReadOnlyCloseOnExec = OperatingSystem.IsMacOS() ? 0x1000000 : 0x80000;

    /// <exception cref="IOException">The kernel could not write all of it.</exception>
    public static void SyncFile(SafeFileHandle handle) => Flush(handle, "fdatasync", DataSync);

    /// <exception cref="IOException">The directory does not exist, or could not be synced.</exception>
    public static void SyncDirectory(string fullPath)
    {
        // .NET cannot open a directory.
        var descriptor = OperatingSystem.IsWindows()
            ? CreateFile(
                fullPath,
                WriteOnWindows,
                FileShare.ReadWrite | FileShare.Delete,
                security: 0,
                FileMode.Open,
                DirectoryOnWindows,
                template: 0
            )
            : OpenDirectory(fullPath, OpenReadOnlyCloseOnExec);
        if (descriptor == -1)
        {
            var error = Marshal.GetLastPInvokeError();
            throw new IOException(Marshal.GetPInvokeErrorMessage(error), error);
        }

        using var handle = new SafeFileHandle(descriptor, ownsHandle: true);
        Flush(handle, "fsync", Sync);
    }

    /// <summary>
    /// Only Linux has a call for it. Its result is ignored: the sync that follows writes what is left, and reports
    /// failures.
    /// </summary>
    internal static void StartWriteBack(SafeFileHandle handle)
    {
        if (OperatingSystem.IsLinux())
        {
            _ = SyncRange(handle, offset: 0, length: 0, WriteWithoutWaiting);
        }
    }

    private static void Flush(SafeFileHandle handle, string nameOnLinux, Func<SafeFileHandle, int> callOnLinux)
    {
        if (OperatingSystem.IsWindows())
        {
            RandomAccess.FlushToDisk(handle);
        }
        else if (OperatingSystem.IsMacOS())
        {
            Call(handle, "F_FULLFSYNC", static file => Control(file, FullSyncOnMacOS));
        }
        else
        {
            Call(handle, nameOnLinux, callOnLinux);
        }
    }

    private static void Call(SafeFileHandle handle, string name, Func<SafeFileHandle, int> call)
    {
        while (call(handle) == -1)
        {
            // EINTR is the only error after which the call may be repeated: it did nothing yet.
            if (Marshal.GetLastPInvokeError() != InterruptedCall)
            {
                throw new IOException($"{name}: {Marshal.GetLastPInvokeErrorMessage()}");
            }
        }
    }

    [LibraryImport(
        "kernel32",
        EntryPoint = "CreateFileW",
        SetLastError = true,
        StringMarshalling = StringMarshalling.Utf16
    )]
    private static partial nint CreateFile(
        string path,
        uint access,
        FileShare share,
        nint security,
        FileMode mode,
        uint flags,
        nint template
    );

    // fcntl and open are declared without their variadic arguments, because .NET passes those incorrectly on macOS
    // arm64.
    [LibraryImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static partial int Control(SafeFileHandle handle, int command);

    [LibraryImport("libc", EntryPoint = "fdatasync", SetLastError = true)]
    private static partial int DataSync(SafeFileHandle handle);

    [LibraryImport("libc", EntryPoint = "sync_file_range")]
    private static partial int SyncRange(SafeFileHandle handle, long offset, long length, uint flags);

    [LibraryImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static partial int Sync(SafeFileHandle handle);

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int OpenDirectory(string path, int flags);
}
