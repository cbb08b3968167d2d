using System.Text;

namespace Praetor.Xds.Delta;

/// <summary>
/// A proxy that reconnects names all its resources of a type in one request. If that is too long, the proxy gets
/// nothing until it is restarted. Other services choose the names, so both the outdated names and the names of one
/// configuration are limited.
/// </summary>
internal static class ReconnectRequest
{
    /// <summary>The size limit in bytes, which also applies to all other requests.</summary>
    public const int LengthMax = 8 * 1024 * 1024;

    /// <summary>
    /// Up to this length, a proxy may keep outdated clusters: some 18,000 usual names, or 1,800 of the longest.
    /// </summary>
    public const int KeptLengthMax = LengthMax / 2;

    /// <summary>
    /// Estimates the bytes that a name adds. It appears in the subscriptions, and with a hash in the initial versions.
    /// </summary>
    public static long LengthOf(string name) => (2L * Encoding.UTF8.GetByteCount(name)) + 80;

    /// <summary>
    /// The minimum charge of a resource against its proxy's size limit, so that the names of one configuration fill at
    /// most two thirds of a request.
    /// </summary>
    public static long ChargeFor(string name) => 24 * LengthOf(name);
}
