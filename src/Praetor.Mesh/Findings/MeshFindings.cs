using Praetor.Mesh.Calls;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Findings;

/// <summary>
/// Creates findings from the states that proxies report, which no health check sees. Pure.
/// </summary>
public static class MeshFindings
{
    /// <summary>One finding for each service and kind, which names the first affected proxy.</summary>
    public static IEnumerable<Finding> CheckProxies(IReadOnlyList<ProxyStatus> proxies, DateTimeOffset now) =>
        proxies
            .Select(it => CheckProxy(it, now))
            .OfType<Finding>()
            .DistinctBy(static it => (it.Kind, it.Service))
            .Concat(CheckGateways(proxies, now));

    private static IEnumerable<Finding> CheckGateways(IEnumerable<ProxyStatus> proxies, DateTimeOffset now) =>
        from instances in proxies.Where(GatewaySteps.IsGateway).GroupBy(static it => it.Service, StringComparer.Ordinal)
        from found in GatewaySteps.Check(instances, now)
        select new Finding
        {
            Severity = found.Step.Status,
            Kind = found.Step.Kind,
            Problem = $"{instances.Key}: {found.Step.Text}",
            Detail = found.Step.Detail,
            Remedy = found.Step.Remedy,
            Service = instances.Key,
            Node = found.Proxy.Node,
        };

    private static Finding? CheckProxy(ProxyStatus proxy, DateTimeOffset now)
    {
        if (proxy.HasFrozenIntentions)
        {
            return DescribeFrozen(proxy);
        }

        var isRejecting = proxy.State == ProxyStatus.Rejecting;
        if (!isRejecting && !CallSteps.HasExpired(proxy, now))
        {
            return CheckListeners(proxy) ?? CheckStream(proxy, now);
        }

        var name = proxy.Service.Length > 0 ? proxy.Service : proxy.ID;
        return new Finding
        {
            Severity = HealthStatus.Critical,
            Kind = isRejecting ? FindingKinds.ProxyRejects : FindingKinds.ProxyCertificate,
            Problem = isRejecting
                ? $"A proxy of {name} rejects its configuration"
                : $"The certificate of a sidecar of {name} has expired",
            Detail = QuoteFirstNote(proxy),
            Remedy = (isRejecting ? StepKinds.ProxyRejecting : StepKinds.CertificateExpired).Remedy,
            Service = name,
            Node = proxy.Node,
        };
    }

    private static Finding DescribeFrozen(ProxyStatus proxy) =>
        new()
        {
            Severity = HealthStatus.Critical,
            Kind = FindingKinds.IntentionsFrozen,
            Problem =
                $"The intentions of a proxy of {proxy.Service} are frozen, because it rejects its public listener",
            Detail = QuoteFirstNote(proxy),
            Remedy = $"{StepKinds.ProxyRejecting.Remedy}. Until then, the proxy gets no new intentions",
            Service = proxy.Service,
            Node = proxy.Node,
        };

    private static string QuoteFirstNote(ProxyStatus proxy) =>
        string.Join(": ", [$"{proxy.Node}/{proxy.ID}", .. (proxy.Notes ?? []).Take(1)]);

    private static Finding? CheckListeners(ProxyStatus proxy) =>
        CallSteps.FindListenError(proxy) is { } error
            ? new Finding
            {
                Severity = HealthStatus.Critical,
                Kind = FindingKinds.ProxyNoListener,
                Problem = $"A sidecar of {proxy.Service} cannot open a port",
                Detail = $"{proxy.Node}/{proxy.ID}: {error}",
                Remedy = StepKinds.ProxyNoListener.Remedy,
                Service = proxy.Service,
                Node = proxy.Node,
            }
            : null;

    private static Finding? CheckStream(ProxyStatus proxy, DateTimeOffset now)
    {
        if (GatewaySteps.IsGateway(proxy) || !CallSteps.HasLostStream(proxy, now))
        {
            return null;
        }

        return new Finding
        {
            Severity = HealthStatus.Warning,
            Kind = FindingKinds.ProxyDisconnected,
            Problem = $"A proxy of {proxy.Service} has lost its xDS stream, and gets no new intentions or certificates",
            Detail = $"{proxy.Node}/{proxy.ID}",
            Remedy = StepKinds.ProxyDisconnected.Remedy,
            Service = proxy.Service,
            Node = proxy.Node,
        };
    }
}
