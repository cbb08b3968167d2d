using System.Text;

namespace Praetor.Xds.Delta;

/// <summary>
/// Defines the size limits for the request in which a reconnecting proxy lists all its resources of one type. If that
/// request is too large, the proxy gets no updates until it restarts. Other services choose the resource names, so both
/// outdated and current names are limited.
/// </summary>
internal static class ReconnectRequest
{
    /// <summary>The size limit in bytes, which also applies to all other requests.</summary>
    public const int LengthMax = 8 * 1024 * 1024;

    /// <summary>
    /// A proxy may keep outdated clusters until its request reaches this many bytes. That is about 18,000 typical
    /// names, or 1,800 names of the maximum length.
    /// </summary>
    public const int KeptLengthMax = LengthMax / 2;

    /// <summary>
    /// Estimates the bytes that a name adds. It appears in the subscriptions, and with a hash in the initial versions.
    /// </summary>
    public static long EstimateLength(string name) => (2L * Encoding.UTF8.GetByteCount(name)) + 80;

    /// <summary>
    /// The minimum charge of a resource against its proxy's size limit, so that the names of one configuration fill at
    /// most two thirds of a request.
    /// </summary>
    public static long ChargeFor(string name) => 24 * EstimateLength(name);
}
