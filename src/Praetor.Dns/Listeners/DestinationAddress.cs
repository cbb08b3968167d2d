namespace Praetor.Dns.Listeners;

/// <summary>The address of ours to which a datagram was sent, as the kernel reports it.</summary>
/// <param name="Bytes">
/// The 4 or 16 bytes of the address, read as a number in the machine's byte order; 0 if unknown.
/// </param>
/// <param name="Interface">
/// The number of the interface for a link-local IPv6 address; otherwise 0, so that the routes choose one.
/// </param>
internal readonly record struct DestinationAddress(UInt128 Bytes, int Interface);
