using System.Runtime.InteropServices;

namespace Praetor.Platform.Machine;

/// <summary>How full a file system is: statvfs of 64-bit Linux. The tail is room for what is not read.</summary>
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

    /// <summary>What is free for others than root.</summary>
    public long BytesAvailable => BlocksAvailable * FragmentSize;

    public long BytesUsed => (Blocks - BlocksFree) * FragmentSize;

    /// <summary>Of what is not reserved for root, as df shows it.</summary>
    public double PercentUsed => Percent(BytesUsed, BytesUsed + BytesAvailable);

    public double PercentOfFiles => Percent(Files - FilesFree, Files);

    /// <summary>The file system of a path; null if there is none.</summary>
    public static DiskUsage? Of(string path) =>
        !OperatingSystem.IsLinux() ? OfDrive(path)
        : Find(path, out var usage) == 0 ? usage
        : null;

    /// <summary>What the framework knows on every system: bytes, but no count of files.</summary>
    private static DiskUsage? OfDrive(string path)
    {
        try
        {
            var drive = new DriveInfo(Path.GetFullPath(path));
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
