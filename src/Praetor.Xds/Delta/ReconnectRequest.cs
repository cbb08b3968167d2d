using System.Text;

namespace Praetor.Xds.Delta;

/// <summary>
/// A proxy that reconnects names all its resources of a type in one request. If that is too long, the proxy gets nothing until it is restarted.
/// Other services choose the names, so these limits keep the outdated ones and those of the next configuration within one request.
/// </summary>
internal static class ReconnectRequest
{
    /// <summary>In bytes; also for every other request.</summary>
    public const int LengthMax = 8 * 1024 * 1024;

    /// <summary>Up to this length, a proxy may keep outdated clusters: some 18,000 usual names, or 1,800 of the longest.</summary>
    public const int KeptLengthMax = LengthMax / 2;

    /// <summary>What a name adds: it is in the subscriptions, and with a hash in the initial versions.</summary>
    public static long LengthOf(string name) => (2L * Encoding.UTF8.GetByteCount(name)) + 80;

    /// <summary>What a resource takes at least of its proxy's room of 64 MiB, so that the names of one configuration take about a third of a request.</summary>
    public static long ChargeFor(string name) => 24 * LengthOf(name);
}
