using Microsoft.Win32.SafeHandles;
using Praetor.Files;
using Praetor.Foundation.Storage;

namespace Praetor.Platform.Storage;

/// <summary>A real file without buffering. Appended bytes have reached the kernel when the call returns.</summary>
internal sealed class DiskFile : IDiskFile
{
    private static readonly byte[] Zeros = new byte[16 * 1024];

    private readonly FileStream _stream;
    private readonly SafeFileHandle _handle;
    private readonly string _fullPath;
    private long _length;
    private long _reserved;

    internal DiskFile(string path, string fullPath, FileMode mode, FileAccess access)
    {
        Path = path;
        _fullPath = fullPath;
        _stream = PrivateFile.Open(fullPath, mode, access, FileShare.ReadWrite | FileShare.Delete);
        _handle = _stream.SafeFileHandle;
        _length = RandomAccess.GetLength(_handle);
    }

    public string Path { get; }

    public long Length => Volatile.Read(ref _length);

    public void Append(ReadOnlySpan<byte> bytes)
    {
        WriteAt(_length, bytes);
        Volatile.Write(ref _length, _length + bytes.Length);
    }

    /// <summary>Does not change <see cref="Length"/>.</summary>
    public void WriteAt(long offset, ReadOnlySpan<byte> bytes)
    {
        try
        {
            RandomAccess.Write(_handle, bytes, offset);
        }
        catch (Exception failure) when (IsFailedWrite(failure))
        {
            throw DiskFailure.Create("writing to", _fullPath, failure);
        }
    }

    // Writes zeros instead of calling fallocate. After fallocate, the first write to each block still updates the file
    // system's journal.
    public void Reserve(long length)
    {
        try
        {
            for (var at = Math.Max(_reserved, _length); at < length; at += Zeros.Length)
            {
                RandomAccess.Write(_handle, Zeros.AsSpan(0, (int)Math.Min(Zeros.Length, length - at)), at);
            }
        }
        catch (Exception failure) when (IsFailedWrite(failure))
        {
            // A full disk is reported by the append that needs the space.
            if (DiskFailure.Create("writing to", _fullPath, failure) is { IsFull: false } broken)
            {
                throw broken;
            }
        }

        _reserved = Math.Max(_reserved, length);
    }

    public int ReadAt(long offset, Span<byte> buffer)
    {
        try
        {
            var total = 0;
            while (total < buffer.Length)
            {
                var read = RandomAccess.Read(_handle, buffer[total..], offset + total);
                if (read == 0)
                {
                    break;
                }

                total += read;
            }

            return total;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw DiskFailure.Create("reading", _fullPath, failure);
        }
    }

    public void Truncate(long length)
    {
        try
        {
            RandomAccess.SetLength(_handle, length);
        }
        catch (Exception failure) when (IsFailedWrite(failure))
        {
            throw DiskFailure.Create("truncating", _fullPath, failure);
        }

        _reserved = 0;
        Volatile.Write(ref _length, length);
    }

    public void StartWriteBack() => DurableWrites.StartWriteBack(_handle);

    public ValueTask SyncAsync()
    {
        try
        {
            DurableWrites.SyncFile(_handle);
        }
        catch (IOException failure)
        {
            throw DiskFailure.Create("syncing", _fullPath, failure);
        }

        return ValueTask.CompletedTask;
    }

    public void Dispose() => _stream.Dispose();

    // .NET reports EFBIG, the limit of a file's size, as an argument that is out of range.
    private static bool IsFailedWrite(Exception failure) =>
        failure is IOException or UnauthorizedAccessException or ArgumentOutOfRangeException;
}

/// <summary>Opens files that only their owner may read.</summary>
internal static class PrivateFile
{
    public static FileStream Open(string fullPath, FileMode mode, FileAccess access, FileShare share)
    {
        var options = new FileStreamOptions
        {
            Mode = mode,
            Access = access,
            Share = share,
            BufferSize = 0,
        };
        return HostFile.Open(fullPath, options.WithMode(FileModes.Private));
    }
}

/// <summary>Wraps an error of the system with what we were doing to which file.</summary>
internal static class DiskFailure
{
    // What HResult holds where a file is locked: EWOULDBLOCK of flock(2), and ERROR_SHARING_VIOLATION.
    private const int WouldBlockOnLinux = 11;
    private const int WouldBlockOnMacOS = 35;
    private const int SharingViolationOnWindows = unchecked((int)0x80070020);

    // ERROR_ACCESS_DENIED, which Windows also returns for renaming a directory that contains an open file.
    private const int AccessDeniedOnWindows = unchecked((int)0x80070005);

    // ENOSPC, ERROR_DISK_FULL, ERROR_HANDLE_DISK_FULL and EDQUOT.
    private const int NoSpace = 28;
    private const int DiskFullOnWindows = unchecked((int)0x80070070);
    private const int HandleDiskFullOnWindows = unchecked((int)0x80070027);
    private static readonly int QuotaExceeded = OperatingSystem.IsMacOS() ? 69 : 122;

    /// <summary>Whether the file could not be opened because it is already locked.</summary>
    public static bool IsHeldByAnother(IOException failure) =>
        failure.HResult
        == (
            OperatingSystem.IsWindows() ? SharingViolationOnWindows
            : OperatingSystem.IsMacOS() ? WouldBlockOnMacOS
            : WouldBlockOnLinux
        );

    public static StorageException Create(string what, string fullPath, Exception failure) =>
        new($"{what} {fullPath}: {failure.Message}", failure)
        {
            IsMissing = failure is FileNotFoundException or DirectoryNotFoundException,
            IsFull =
                failure.HResult is NoSpace or DiskFullOnWindows or HandleDiskFullOnWindows
                || failure.HResult == QuotaExceeded,
            IsInUse =
                OperatingSystem.IsWindows() && failure.HResult is SharingViolationOnWindows or AccessDeniedOnWindows,
        };
}
