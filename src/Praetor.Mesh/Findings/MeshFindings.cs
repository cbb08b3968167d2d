using Praetor.Mesh.Calls;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Findings;

/// <summary>
/// Makes findings of what proxies report, which no health check sees. <see cref="CallSteps"/> evaluates the calls, so
/// <c>status</c> and <c>troubleshoot call</c> agree. Pure.
/// </summary>
public static class MeshFindings
{
    public static IEnumerable<Finding> OfCalls(IEnumerable<EdgeTraffic> edges) =>
        from edge in edges
        let step = CallSteps.OfTraffic(edge)
        where step is not null && step.Status != HealthStatus.Passing
        select new Finding
        {
            Severity = step.Status,
            Kind = step.Kind,
            Problem = $"{edge.Source} -> {edge.Destination}: {step.Text}",
            Detail = step.Detail,
            Remedy =
                $"{step.Remedy}. To check each step, run: praetor troubleshoot call "
                + $"{ShellWord.Of(edge.Source)} {ShellWord.Of(edge.Destination)}",
            Source = edge.Source,
            Service = edge.Destination,
        };

    /// <summary>One finding for each service and kind, which names the first affected proxy.</summary>
    public static IEnumerable<Finding> OfProxies(IEnumerable<ProxyStatus> proxies, DateTimeOffset now) =>
        proxies.Select(it => OfProxy(it, now)).OfType<Finding>().DistinctBy(static it => (it.Kind, it.Service));

    private static Finding? OfProxy(ProxyStatus proxy, DateTimeOffset now)
    {
        var isRejecting = proxy.State == ProxyStatus.Rejecting;
        if (!isRejecting && !CallSteps.HasExpired(proxy, now))
        {
            return null;
        }

        var name = proxy.Service.Length > 0 ? proxy.Service : proxy.ID;
        return new Finding
        {
            Severity = HealthStatus.Critical,
            Kind = isRejecting ? FindingKinds.ProxyRejects : FindingKinds.ProxyCertificate,
            Problem = isRejecting
                ? $"A proxy of {name} rejects its configuration"
                : $"The certificate of a sidecar of {name} has expired",
            Detail = string.Join(": ", [$"{proxy.Node}/{proxy.ID}", .. (proxy.Notes ?? []).Take(1)]),
            Remedy = (isRejecting ? StepKinds.ProxyRejecting : StepKinds.CertificateExpired).Remedy,
            Service = name,
            Node = proxy.Node,
        };
    }
}
