using System.Security.Cryptography;
using System.Text;

namespace Praetor.Platform.Machine;

/// <summary>The UUID of this machine, which a new installation of the agent finds again.</summary>
public static class MachineId
{
    // Of the mainboard or of the virtual machine; only root may read it.
    private const string Product = "/sys/class/dmi/id/product_uuid";

    // Of the operating system's installation.
    private const string System = "/etc/machine-id";

    private const string Boot = "/proc/sys/kernel/random/boot_id";

    /// <summary>The machine's own UUID in lower case; empty if it has none that may be read.</summary>
    public static string Find() => Read(Product) ?? Read(System) ?? Read(Boot) ?? "";

    /// <summary>
    /// A node's ID for a machine. The machine's ID is hashed, as Consul does, because those of one manufacturer or
    /// cloud may differ in a few bits only.
    /// </summary>
    /// <param name="machineId">What <see cref="Find"/> returned.</param>
    public static string ToNodeId(string machineId) =>
        new Guid(SHA512.HashData(Encoding.UTF8.GetBytes(machineId)).AsSpan(0, 16), bigEndian: true).ToString("D");

    private static string? Read(string path)
    {
        try
        {
            return Guid.TryParse(File.ReadAllText(path).Trim(), out var id) ? id.ToString("D") : null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
