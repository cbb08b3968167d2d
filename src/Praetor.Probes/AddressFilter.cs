using System.Net;

namespace Praetor.Probes;

/// <summary>Returns the reason why a probe may not connect to an address, or null if it may.</summary>
internal delegate string? AddressFilter(IPAddress address);

/// <summary>An <see cref="AddressFilter"/> has denied a connection. The message is for the check's output.</summary>
internal sealed class AddressDeniedException(string message) : IOException(message);
