using Praetor.Mesh.Calls;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Findings;

/// <summary>
/// Creates findings from what proxies report, which no health check sees. <see cref="CallSteps"/> evaluates the calls,
/// so <c>status</c> and <c>troubleshoot call</c> agree. Pure.
/// </summary>
public static class MeshFindings
{
    // A mesh with a call every few minutes should not alternate between green and unknown.
    private static readonly TimeSpan IdleTimeMax = TimeSpan.FromMinutes(5);

    // Every public gateway gets requests for unknown hosts. They show a fault only if no call has a route for a while.
    private static readonly TimeSpan UnroutedTimeMin = TimeSpan.FromMinutes(1);

    public static IEnumerable<Finding> CheckCalls(IEnumerable<EdgeTraffic> edges) =>
        from edge in edges
        where !edge.HasNoRoute
        let step = CallSteps.CheckTraffic(edge)
        where step is { Status: HealthStatus.Warning or HealthStatus.Critical }
        let isToService = edge.Destination.Length > 0
        select new Finding
        {
            Severity = step.Status,
            Kind = step.Kind,
            Problem = $"{edge.Source} -> {(isToService ? edge.Destination : "other clusters")}: {step.Text}",
            Detail = step.Detail,
            Remedy = isToService
                ? $"{step.Remedy}. To check each step, run: praetor troubleshoot call "
                    + ShellWord.QuoteArguments(edge.Source, edge.Destination)
                : step.Remedy,
            Source = edge.Source,
            Service = edge.Destination,
        };

    /// <summary>Returns a warning for each gateway or service whose calls all match no route.</summary>
    public static IEnumerable<Finding> FindMissingRoutes(IEnumerable<EdgeTraffic> edges, DateTimeOffset now) =>
        from ofSource in edges.GroupBy(static it => it.Source, StringComparer.Ordinal)
        where ofSource.All(it => it.HasNoRoute || (it.Rate == 0 && !IsWithin(UnroutedTimeMin, it, now)))
        from edge in ofSource
        where edge is { HasNoRoute: true, Destination: "", Rate: > 0 }
        select new Finding
        {
            Severity = HealthStatus.Warning,
            Kind = FindingKinds.CallsNoRoute,
            Problem = $"{edge.Source}: None of the observed calls matches a route",
            Detail = $"Last error of a proxy: {edge.LastError}",
            Remedy =
                "Compare the host names and paths of the routes with the requests. If the requests are from a scanner "
                + "and the gateway has no other clients now, no repair is needed",
            Service = edge.Source,
        };

    private static bool IsWithin(TimeSpan age, EdgeTraffic edge, DateTimeOffset now) =>
        now - edge.LastCall.ToDateTimeOffset() < age;

    /// <summary>
    /// Returns a note if proxies are running but have observed no recent calls, so failures would go unnoticed.
    /// </summary>
    public static IEnumerable<Finding> CheckIdleMesh(
        IEnumerable<ProxyStatus> proxies,
        IEnumerable<EdgeTraffic> edges,
        DateTimeOffset now
    )
    {
        var hasCalls = edges.Any(it => !it.HasNoRoute && (it.Rate > 0 || IsWithin(IdleTimeMax, it, now)));
        if (!hasCalls && proxies.Any(static it => it.State != ProxyStatus.Disconnected))
        {
            yield return new Finding
            {
                Severity = Finding.Note,
                Kind = FindingKinds.CallsUnknown,
                Problem = "It is unknown whether calls in the service mesh work",
                Detail = StepKinds.CallsUnknown.Text,
                Remedy = StepKinds.CallsUnknown.Remedy,
            };
        }
    }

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
            return CheckStream(proxy, now);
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
            Remedy = $"{StepKinds.ProxyRejecting.Remedy}. Until then, the proxy gets no new intentions or certificates",
            Service = proxy.Service,
            Node = proxy.Node,
        };

    private static string QuoteFirstNote(ProxyStatus proxy) =>
        string.Join(": ", [$"{proxy.Node}/{proxy.ID}", .. (proxy.Notes ?? []).Take(1)]);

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
