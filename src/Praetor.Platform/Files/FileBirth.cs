using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Praetor.Platform.Files;

/// <summary>Reads when a file was created. On Linux, .NET returns the time of the last change instead.</summary>
internal static partial class FileBirth
{
    // From statx(2), whose structure has the same 256 bytes on every processor. The positions count 8-byte words.
    private const int EmptyPath = 0x1000;
    private const uint BirthTimeMask = 0x800;
    private const int StatusWords = 32;
    private const int BirthSecondsWord = 10;

    /// <summary>
    /// Returns null if the file system does not record the time. Also returns null on other systems than Linux, because
    /// Windows gives a new file the creation time of a file that has just had the same name.
    /// </summary>
    public static DateTimeOffset? Read(SafeFileHandle file)
    {
        var status = new long[StatusWords];
        try
        {
            return
                OperatingSystem.IsLinux()
                && ReadStatus(file, "", EmptyPath, BirthTimeMask, status) == 0
                && (status[0] & BirthTimeMask) != 0
                && status[BirthSecondsWord] is > 0 and <= uint.MaxValue and var seconds
                ? DateTimeOffset.FromUnixTimeSeconds(seconds)
                : null;
        }
        catch (EntryPointNotFoundException)
        {
            // glibc has statx since version 2.28.
            return null;
        }
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int ReadStatus(SafeFileHandle file, string path, int flags, uint mask, [Out] long[] status);
}
