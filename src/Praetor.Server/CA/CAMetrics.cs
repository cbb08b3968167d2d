using System.Diagnostics.Metrics;
using System.Security.Cryptography;
using Praetor.Foundation.Signing;

namespace Praetor.Server.CA;

/// <summary>
/// Reports when the CA's certificates expire. Every server reports these metrics, so that a change of the leader leaves
/// no gap.
/// </summary>
internal static class CAMetrics
{
    public static void Observe(Meter meter, CAStore store, ICertificateIssuer issuer, TimeProvider time)
    {
        meter.CreateObservableGauge(
            "mesh.active-root-ca.expiry",
            () => SecondsUntil(RootEnd(store.Read())),
            "s",
            "Seconds until the active root certificate of the mesh expires, or NaN if there is none. "
                + "The root certificate is not renewed automatically"
        );
        meter.CreateObservableGauge(
            "mesh.active-signing-ca.expiry",
            () => SecondsUntil(SignerEnd(store.Read(), issuer)),
            "s",
            "Seconds until the certificate that signs this datacenter's leaf certificates expires, or NaN if there is none"
        );

        double SecondsUntil(DateTimeOffset? end) => (end - time.GetUtcNow())?.TotalSeconds ?? double.NaN;
    }

    private static DateTimeOffset? RootEnd(CAState state) => state.Active?.NotAfter.ToDateTimeOffset();

    private static DateTimeOffset? SignerEnd(CAState state, ICertificateIssuer issuer)
    {
        try
        {
            return state.Intermediate is { } pem ? issuer.GetDetails(pem).Terms.NotAfter : RootEnd(state);
        }
        catch (CryptographicException)
        {
            // The CA's leader task logs this error.
            return null;
        }
    }
}
