using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using Praetor.Files;

namespace Praetor.Platform.Files;

/// <summary>
/// Opens a path at which another user may put a named pipe or a device. .NET would wait in open(2) or read(2), where
/// nothing cancels it.
/// </summary>
public static partial class NonBlockingFile
{
    private const int NoEntry = 2;
    private const int AccessDenied = 13;
    private const int NoDirectory = 20;

    // O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC.
    private static readonly int Flags = OperatingSystem.IsMacOS() ? 0x4 | 0x20000 | 0x1000000 : 0x800 | 0x100 | 0x80000;

    // O_WRONLY | O_APPEND.
    private static readonly int Appending = 0x1 | (OperatingSystem.IsMacOS() ? 0x8 : 0x400);

    /// <summary>
    /// Opens a file to which other processes may append too; .NET's <see cref="FileMode.Append"/> would overwrite their
    /// bytes. A missing file is created, for its owner and its group to read.
    /// </summary>
    /// <inheritdoc cref="OpenRead"/>
    public static FileStream OpenAppend(string path)
    {
        var options = new FileStreamOptions
        {
            Mode = FileMode.Append,
            Access = FileAccess.Write,
            Share = FileShare.ReadWrite | FileShare.Delete,
            BufferSize = 0,
        };
        if (OperatingSystem.IsWindows())
        {
            return HostFile.Open(path, options);
        }

        if (!HostFile.Exists(path))
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead;
            HostFile.Open(path, options).Dispose();
        }

        return new FileStream(
            OpenHandle(HostPath.MakeAbsolute(path), Flags | Appending),
            FileAccess.Write,
            bufferSize: 0
        );
    }

    /// <summary>
    /// Opens a file without buffering. A seekable device such as /dev/null is allowed. A read that would block fails
    /// instead.
    /// </summary>
    /// <exception cref="IOException">
    /// It is a pipe or a terminal, or is missing (<see cref="FileNotFoundException"/>).
    /// </exception>
    /// <exception cref="UnauthorizedAccessException">It may not be read, or is a directory.</exception>
    /// <exception cref="ArgumentException">The path is empty or has a NUL.</exception>
    public static FileStream OpenRead(string path)
    {
        var file = new FileStream(OpenHandle(HostPath.MakeAbsolute(path), Flags), FileAccess.Read, bufferSize: 0);
        if (file.CanSeek && !File.GetAttributes(file.SafeFileHandle).HasFlag(FileAttributes.Directory))
        {
            return file;
        }

        using (file)
        {
            throw file.CanSeek
                ? new UnauthorizedAccessException("is a directory")
                : new IOException("not a regular file");
        }
    }

    /// <summary>Reads a file up to the length that it had when it was opened. A device gives no bytes.</summary>
    /// <inheritdoc cref="OpenRead"/>
    public static byte[] ReadAll(string path)
    {
        using var file = OpenRead(path);
        var bytes = file.Length <= Array.MaxLength ? new byte[file.Length] : throw new IOException("file too large");
        var count = file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        return count == bytes.Length ? bytes : bytes[..count];
    }

    private static SafeFileHandle OpenHandle(string path, int flags)
    {
        if (OperatingSystem.IsWindows())
        {
            return File.OpenHandle(path, share: FileShare.ReadWrite | FileShare.Delete);
        }

        var descriptor = Open(path, flags);
        return descriptor != -1
            ? new SafeFileHandle(descriptor, ownsHandle: true)
            : throw ToException(Marshal.GetLastPInvokeError());
    }

    // The types that .NET has for these errors.
    private static Exception ToException(int error) =>
        error switch
        {
            NoEntry or NoDirectory => new FileNotFoundException(Marshal.GetPInvokeErrorMessage(error)),
            AccessDenied => new UnauthorizedAccessException(Marshal.GetPInvokeErrorMessage(error)),
            _ => new IOException(Marshal.GetPInvokeErrorMessage(error), error),
        };

    [LibraryImport("libc", EntryPoint = "open", SetLastError = true, StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Open(string path, int flags);
}
