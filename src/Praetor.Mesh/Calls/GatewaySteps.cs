using Praetor.Model.Catalog;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Calls;

/// <summary>
/// Finds the reasons why a gateway cannot serve its clients. Those clients are outside the mesh, so no proxy observes
/// their failures. Pure.
/// </summary>
internal static class GatewaySteps
{
    // As for the certificates of agents, a short-lived certificate causes a warning only in its last third.
    private static readonly TimeSpan WarningTimeMax = TimeSpan.FromDays(28);

    public static bool IsGateway(ProxyStatus proxy) =>
        proxy.Kind is not (ServiceKinds.Typical or ServiceKinds.ConnectProxy);

    /// <summary>Returns one step for each kind of problem, with the first proxy that has the problem.</summary>
    /// <param name="proxies">All proxies of one service. Sidecars are ignored.</param>
    /// <param name="now">The current time.</param>
    public static IEnumerable<(ProxyStatus Proxy, CallStep Step)> Check(
        IEnumerable<ProxyStatus> proxies,
        DateTimeOffset now
    )
    {
        var gateways = proxies.Where(IsGateway).ToList();
        var anyServes = gateways.Exists(static it =>
            it is { State: not ProxyStatus.Disconnected, HasNoListener: false }
        );
        var problems =
            from proxy in gateways
            from step in FindProblems(proxy, anyServes ? HealthStatus.Warning : HealthStatus.Critical, now)
            select (Proxy: proxy, Step: step);
        return problems.DistinctBy(static it => it.Step.Kind, StringComparer.Ordinal);
    }

    private static IEnumerable<CallStep> FindProblems(ProxyStatus proxy, string severity, DateTimeOffset now)
    {
        var instance = string.Join(": ", [$"{proxy.Node}/{proxy.ID}", .. proxy.Notes ?? []]);
        if (CallSteps.HasLostStream(proxy, now))
        {
            yield return StepKinds.GatewayDown.About(proxy.Service, instance) with
            {
                Status = severity,
            };
        }

        if (proxy.HasNoListener)
        {
            yield return StepKinds.GatewayNoListener.About(proxy.Service, instance) with
            {
                Status = severity,
            };
        }

        if (
            proxy.Certificate is { } certificate
            && CheckCertificate(proxy.Service, certificate, CallSteps.TimeAt(proxy, now)) is { } step
        )
        {
            yield return step;
        }
    }

    private static CallStep? CheckCertificate(string gateway, GatewayCertificate certificate, DateTimeOffset now)
    {
        var expiry = certificate.NotAfter.ToDateTimeOffset();
        var left = expiry - now;
        if (left >= WarningTimeMax || left > (expiry - certificate.NotBefore.ToDateTimeOffset()) / 3)
        {
            return null;
        }

        var (status, verb) =
            left > TimeSpan.Zero ? (HealthStatus.Warning, "expires") : (HealthStatus.Critical, "expired");
        var detail = $"The certificate {certificate.Name} {verb} at {certificate.NotAfter}";
        return StepKinds.GatewayCertificate.About(gateway, detail) with { Status = status };
    }
}
