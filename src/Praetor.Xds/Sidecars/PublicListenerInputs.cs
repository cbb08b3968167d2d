using Praetor.Model.ConfigEntries;
using Praetor.Xds.EnvoyExtensions;
using JwtProvider = Envoy.Extensions.Filters.Http.JwtAuthn.V3.JwtProvider;

namespace Praetor.Xds.Sidecars;

/// <summary>
/// Everything that a public listener was rendered from, except for its intentions, peers and certificates.
/// <see cref="FallbackListener"/> renders the listener again from these inputs.
/// </summary>
/// <param name="Proxy">The sidecar's registration.</param>
/// <param name="Mesh">The <c>mesh</c> config entry, for its HTTP settings.</param>
/// <param name="Limits">The service's rate limits.</param>
internal sealed record PublicListenerInputs(ProxyRegistration Proxy, MeshConfig Mesh, Buckets Limits)
{
    /// <summary>Whether the listener also accepts traffic without mTLS.</summary>
    public bool IsPermissive { get; init; }

    /// <summary>The JWT providers in the listener. Null selects the current providers of the intentions.</summary>
    public IReadOnlyList<(string Name, JwtProvider Provider)>? Providers { get; init; }

    /// <summary>The extensions that have changed the listener, in order.</summary>
    public IReadOnlyList<AppliedExtension> Extensions { get; init; } = [];
}
