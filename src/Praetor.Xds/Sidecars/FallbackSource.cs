using Praetor.Xds.Resources;

namespace Praetor.Xds.Sidecars;

/// <summary>What a stream knows about a sidecar that rejects its public listener.</summary>
/// <param name="Accepted">The last public listener that the proxy has accepted.</param>
/// <param name="Rejected">The rendered public listener.</param>
/// <param name="KeepsProviders">Whether the proxy has also rejected a fallback, which the current JWT providers may have caused.</param>
internal sealed record FallbackSource(XdsResource Accepted, XdsResource Rejected, bool KeepsProviders);
