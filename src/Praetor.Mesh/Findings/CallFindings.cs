using Praetor.Mesh.Calls;
using Praetor.Model.Catalog;
using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;

namespace Praetor.Mesh.Findings;

/// <summary>
/// Creates findings from the calls that built-in proxies have counted. <see cref="TrafficSteps"/> evaluates the calls,
/// so <c>status</c> and <c>troubleshoot call</c> agree. Pure.
/// </summary>
public static class CallFindings
{
    private const int NamesMax = 5;

    // A mesh with a call every few minutes should not alternate between green and unknown.
    private static readonly TimeSpan IdleTimeMax = TimeSpan.FromMinutes(5);

    // Every public gateway gets requests for unknown hosts, and handshakes that fail. They show a fault only if no
    // call has a route for a while.
    private static readonly TimeSpan UnroutedTimeMin = TimeSpan.FromMinutes(1);

    /// <summary>Returns a finding for each pair of services whose calls fail, are denied or are slow.</summary>
    public static IEnumerable<Finding> CheckCalls(IEnumerable<EdgeTraffic> edges) =>
        from edge in edges
        where edge.Unrouted.Length == 0
        let step = TrafficSteps.Check(edge)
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
            MayBeSymptom = TrafficSteps.MayBeSymptom(step, edge),
        };

    /// <summary>Returns a warning for each gateway or service whose calls all end before they are routed.</summary>
    public static IEnumerable<Finding> CheckUnroutedCalls(IEnumerable<EdgeTraffic> edges, DateTimeOffset now) =>
        from ofSource in edges.GroupBy(static it => it.Source, StringComparer.Ordinal)
        where ofSource.All(it => it.Unrouted.Length > 0 || !IsActive(it, UnroutedTimeMin, now))
        from edge in ofSource
        where edge is { Unrouted.Length: > 0, Destination: "", Rate: > 0 }
        let finding = edge.Unrouted == CallOutcomes.NoRoute ? DescribeNoRoute(edge) : DescribeHandshakes(edge)
        select finding with
        {
            Severity = HealthStatus.Warning,
            Detail = $"Last error of a proxy: {edge.LastError}",
            Remedy =
                $"{finding.Remedy}. If the requests are from a scanner and the gateway has no other clients now, no "
                + "repair is needed",
            Service = edge.Source,
        };

    /// <summary>
    /// Returns a note if proxies are running but have observed no recent calls, so failures would go unnoticed.
    /// </summary>
    public static IEnumerable<Finding> CheckIdleMesh(
        IEnumerable<ProxyStatus> proxies,
        IEnumerable<EdgeTraffic> edges,
        DateTimeOffset now
    )
    {
        var hasCalls = edges.Any(it => it.Unrouted.Length == 0 && IsActive(it, IdleTimeMax, now));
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

    /// <summary>
    /// Returns a warning for each service whose calls fail without a visible cause, and that has TCP upstreams. The
    /// service may only pass on the errors of such an upstream.
    /// </summary>
    /// <param name="findings">All other findings.</param>
    /// <param name="edges">The calls that the reader may see.</param>
    public static IEnumerable<Finding> FindInvisibleErrors(
        IReadOnlyList<Finding> findings,
        IEnumerable<EdgeTraffic> edges
    )
    {
        var causes = new FindingCauses(findings);
        var upstreams = edges
            .Where(static it => it is { HasOnlyConnections: true, Destination.Length: > 0 })
            .ToLookup(static it => it.Source, static it => it.Destination, StringComparer.Ordinal);
        return findings
            .Where(static it =>
                it is { MayBeSymptom: true, Kind: FindingKinds.CallsFail or FindingKinds.CallsDegraded }
            )
            .Where(it => upstreams.Contains(it.Service) && !causes.ListCauses(it).Any())
            .DistinctBy(static it => it.Service, StringComparer.Ordinal)
            .Select(it => DescribeInvisible(it.Service, [.. upstreams[it.Service].Order(StringComparer.Ordinal)]));
    }

    private static bool IsActive(EdgeTraffic edge, TimeSpan age, DateTimeOffset now) =>
        edge.Rate > 0 || now - edge.LastCall.ToDateTimeOffset() < age;

    private static Finding DescribeNoRoute(EdgeTraffic edge) =>
        new()
        {
            Kind = FindingKinds.CallsNoRoute,
            Problem = $"{edge.Source}: None of the observed calls matches a route",
            Remedy = "Compare the host names and paths of the routes with the requests",
        };

    private static Finding DescribeHandshakes(EdgeTraffic edge) =>
        new()
        {
            Kind = FindingKinds.GatewayHandshakes,
            Problem = $"{edge.Source}: TLS handshakes fail, and no call has passed for a minute",
            Remedy =
                "Check that the gateway's certificate has the host name that clients use, and that the clients trust "
                + "its CA. To replace the certificate, run `praetor gateway update`",
        };

    private static Finding DescribeInvisible(string service, List<string> upstreams)
    {
        var names = string.Join(", ", upstreams.Take(NamesMax)) + (upstreams.Count > NamesMax ? " and others" : "");
        return new Finding
        {
            Severity = HealthStatus.Warning,
            Kind = FindingKinds.ErrorsInvisible,
            Problem = $"The errors of {names} are invisible, and may be why the calls to {service} fail",
            Detail = $"{service} calls {names} with the protocol tcp, in which the proxies see no HTTP status",
            Remedy = $"Read the log of {service}. {StepKinds.ProtocolRemedy}",
            Source = service,
            Service = upstreams[0],
        };
    }
}
