using System.Runtime.InteropServices;
using Praetor.Files;

namespace Praetor.Platform.Machine;

/// <summary>
/// The usage of a file system, in the layout of statvfs on 64-bit Linux. The size includes padding for the unused
/// fields.
/// </summary>
[StructLayout(LayoutKind.Sequential, Size = 128)]
public readonly partial record struct DiskUsage(
    long BlockSize,
    long FragmentSize,
    long Blocks,
    long BlocksFree,
    long BlocksAvailable,
    long Files,
    long FilesFree
)
{
    public long BytesTotal => Blocks * FragmentSize;

    /// <summary>The free bytes that unprivileged users may use.</summary>
    public long BytesAvailable => BlocksAvailable * FragmentSize;

    public long BytesUsed => (Blocks - BlocksFree) * FragmentSize;

    /// <summary>Excludes the blocks that are reserved for root, as df does.</summary>
    public double PercentUsed => Percent(BytesUsed, BytesUsed + BytesAvailable);

    public double PercentOfFiles => Percent(Files - FilesFree, Files);

    /// <summary>The file system of a path; null if there is none.</summary>
    public static DiskUsage? Read(string path) =>
        !OperatingSystem.IsLinux() ? ReadDrive(path)
        : Find(path, out var usage) == 0 ? usage
        : null;

    /// <summary>The portable fallback, which has byte counts but no inode counts.</summary>
    private static DiskUsage? ReadDrive(string path)
    {
        try
        {
            var drive = new DriveInfo(HostPath.MakeAbsoluteAsText(path));
            return new DiskUsage
            {
                FragmentSize = 1,
                Blocks = drive.TotalSize,
                BlocksFree = drive.TotalFreeSpace,
                BlocksAvailable = drive.AvailableFreeSpace,
            };
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    private static double Percent(double part, double whole) => whole > 0 ? part / whole * 100 : 0;

    [LibraryImport("libc", EntryPoint = "statvfs", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int Find(string path, out DiskUsage usage);
}
