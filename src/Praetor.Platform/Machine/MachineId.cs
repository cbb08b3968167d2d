using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Praetor.Files;

namespace Praetor.Platform.Machine;

/// <summary>Finds the host's UUID, which stays the same when the agent is reinstalled.</summary>
public static class MachineId
{
    // The ID of the mainboard or the virtual machine. Only root may read it.
    private const string Product = "/sys/class/dmi/id/product_uuid";

    // The ID of the operating system's installation.
    private const string System = "/etc/machine-id";

    private const string Boot = "/proc/sys/kernel/random/boot_id";

    /// <summary>Returns the host's UUID in lower case, or an empty string if none can be read.</summary>
    public static string Find() => Read(Product) ?? Read(System) ?? Read(Boot) ?? "";

    /// <summary>
    /// Returns a text that changes when the host boots. Without Linux's boot ID, it is the minute in which the monotonic
    /// clock started. That text can also change when the wall clock is set, or when the host sleeps.
    /// </summary>
    public static string FindBoot(TimeProvider time) =>
        Read(Boot)
        ?? (time.GetUtcNow() - time.GetElapsedTime(0)).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    /// <summary>
    /// Derives a node ID from the host's ID. It hashes the ID as Consul does, because the IDs from one manufacturer or
    /// cloud may differ in only a few bits.
    /// </summary>
    /// <param name="machineId">What <see cref="Find"/> returned.</param>
    public static string ToNodeId(string machineId) =>
        new Guid(SHA512.HashData(Encoding.UTF8.GetBytes(machineId)).AsSpan(0, 16), bigEndian: true).ToString("D");

    private static string? Read(string path)
    {
        try
        {
            return Guid.TryParse(HostFile.ReadSystemText(path).Trim(), out var id) ? id.ToString("D") : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
