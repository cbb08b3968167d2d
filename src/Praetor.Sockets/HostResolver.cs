using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Praetor.Sockets;

/// <summary>Asks the host's resolver for the addresses of a name, without the results that .NET adds. It blocks.</summary>
internal static unsafe partial class HostResolver
{
    // AF_INET and SOCK_STREAM of Linux.
    private const int FamilyV4 = 2;
    private const int Stream = 1;

    /// <exception cref="SocketException">The name is unknown, or no name server has responded.</exception>
    public static IPAddress[] Resolve(string name)
    {
#pragma warning disable RS0030 // Dns would return 10.0.0.8 for "10.0.0.010", which IPText has rejected as an address.
        if (IPAddress.TryParse(name, out _))
#pragma warning restore RS0030
        {
            throw new SocketException((int)SocketError.HostNotFound);
        }

        // For the host's own name, .NET adds the addresses of all interfaces. A health check of that name would then
        // pass although clients cannot reach the service.
        return OperatingSystem.IsLinux() && name.Equals(Dns.GetHostName(), StringComparison.OrdinalIgnoreCase)
            ? ResolveDirectly(name)
            : Dns.GetHostAddresses(name);
    }

    private static IPAddress[] ResolveDirectly(string name)
    {
        if (GetAddresses(name, service: 0, new Entry { SocketType = Stream }, out var first) != 0)
        {
            throw new SocketException((int)SocketError.HostNotFound);
        }

        var addresses = new List<IPAddress>();
        for (var entry = first; entry is not null; entry = entry->Next)
        {
            // This is a sockaddr_in or a sockaddr_in6.
            var bytes = new ReadOnlySpan<byte>(entry->Address, entry->AddressLength);
            addresses.Add(
                entry->Family == FamilyV4 ? new(bytes[4..8]) : new(bytes[8..24], BitConverter.ToUInt32(bytes[24..]))
            );
        }

        FreeAddresses(first);
        return [.. addresses];
    }

    [LibraryImport("libc", EntryPoint = "getaddrinfo", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int GetAddresses(string name, nint service, in Entry hints, out Entry* first);

    [LibraryImport("libc", EntryPoint = "freeaddrinfo")]
    private static partial void FreeAddresses(Entry* first);

    /// <summary>The struct addrinfo of Linux.</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Entry
    {
        public int Flags;
        public int Family;
        public int SocketType;
        public int Protocol;
        public int AddressLength;
        public byte* Address;
        public byte* CanonicalName;
        public Entry* Next;
    }
}
