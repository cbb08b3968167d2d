using System.Net.NetworkInformation;
using System.Runtime.InteropServices;

namespace Praetor.Platform.Network;

/// <summary>The flags of interfaces that .NET does not report.</summary>
internal static partial class InterfaceFlags
{
    /// <summary>IFF_BROADCAST of Linux and macOS.</summary>
    public const int Broadcast = 0x2;

    /// <summary>IFF_POINTOPOINT of Linux and macOS.</summary>
    public const int PointToPoint = 0x10;

    /// <summary>
    /// The flags by getifaddrs(3). Windows has none, so there they follow from the type of the interface.
    /// </summary>
    /// <exception cref="NetworkInformationException">The operating system failed to list the interfaces.</exception>
    public static Func<NetworkInterface, int> Read()
    {
        if (OperatingSystem.IsWindows())
        {
            return static found => FromType(found.NetworkInterfaceType);
        }

        if (GetAddresses(out var first) != 0)
        {
            throw new NetworkInformationException(Marshal.GetLastPInvokeError());
        }

        // An ifaddrs begins with a pointer to the next one, a pointer to the name, and the flags.
        var flags = new SortedList<string, int>(StringComparer.Ordinal);
        for (var entry = first; entry != 0; entry = Marshal.ReadIntPtr(entry))
        {
            var name = Marshal.PtrToStringUTF8(Marshal.ReadIntPtr(entry, nint.Size)) ?? "";
            flags[name] = Marshal.ReadInt32(entry, 2 * nint.Size);
        }

        FreeAddresses(first);
        return found => flags.GetValueOrDefault(found.Name);
    }

    private static int FromType(NetworkInterfaceType type) =>
        type is NetworkInterfaceType.Ethernet or NetworkInterfaceType.Wireless80211 ? Broadcast
        : type is NetworkInterfaceType.Ppp or NetworkInterfaceType.Tunnel ? PointToPoint
        : 0;

    [LibraryImport("libc", EntryPoint = "getifaddrs", SetLastError = true)]
    private static partial int GetAddresses(out nint first);

    [LibraryImport("libc", EntryPoint = "freeifaddrs")]
    private static partial void FreeAddresses(nint first);
}
