using Praetor.Model.Diagnosis;
using Praetor.Model.Mesh;
using Praetor.Model.Proxies;
using static System.FormattableString;

namespace Praetor.Mesh.Calls;

/// <summary>Evaluates the calls that built-in proxies have observed between two services. Pure.</summary>
public static class TrafficSteps
{
    // Most services fail a few calls, and an intention with permissions is meant to deny some.
    private const double DegradedShare = 0.1;
    private const double BrokenShare = 0.5;

    // The 95th percentile, as in the alert rules. The first requests to a new instance are often slow, so a few slow
    // requests do not count.
    private const double SlowShare = 0.05;
    private const double SlowRequestsMin = 3;

    private static readonly (string Error, string Remedy)[] Remedies =
    [
        (CallErrors.CannotConnect, "Check that a process listens at that address, and that no firewall blocks it"),
        (
            CallErrors.NoHealthyInstance,
            "Start an instance, or fix the problem that its failing check reports. If the source should not call this service, check the routes and redirects of its upstreams"
        ),
        (CallErrors.RateLimit, "Raise the rate limit in the destination's service-defaults, or send fewer requests"),
    ];

    /// <summary>A correct configuration does not prove that calls work, so the lack of calls is a step too.</summary>
    public static IEnumerable<CallStep> Check(string destination, IEnumerable<EdgeTraffic> edges) =>
        edges.Select(Check).OfType<CallStep>().DefaultIfEmpty(StepKinds.CallsUnknown.About(destination));

    /// <summary>Returns null if there were no recent calls.</summary>
    public static CallStep? Check(EdgeTraffic edge)
    {
        if (edge.Rate == 0)
        {
            return edge.LastCallFailed ? DescribeFailure(StepKinds.CallsFailedLast, edge, shares: "") : null;
        }

        var (denied, failed) = (edge.DeniedRate / edge.Rate, edge.FailedRate / edge.Rate);
        var calls = Invariant($"of {edge.Rate:0.##} calls per second");
        var deniedShare = Invariant($"{100 * denied:0}% {calls} are denied");
        var shares = Invariant(
            $"{100 * failed:0}% {calls} fail{(denied > 0 ? Invariant($", and {100 * denied:0.#}% are denied") : "")}"
        );
        if (denied > BrokenShare)
        {
            return StepKinds.CallsDenied.About(edge.Destination, deniedShare);
        }

        if (failed >= DegradedShare)
        {
            return DescribeFailure(
                failed > BrokenShare ? StepKinds.CallsFail : StepKinds.CallsDegraded,
                edge,
                $"{shares}. "
            );
        }

        return denied >= DegradedShare
            ? StepKinds.CallsPartlyDenied.About(edge.Destination, deniedShare)
            : CheckPassedCalls(edge, shares);
    }

    /// <inheritdoc cref="Finding.MayBeSymptom"/>
    public static bool MayBeSymptom(CallStep step, EdgeTraffic edge) =>
        step.Kind switch
        {
            FindingKinds.CallsSlow => true,
            FindingKinds.CallsDenied => false,
            _ => !edge.LastError.StartsWith(CallErrors.CannotConnect, StringComparison.Ordinal)
                && !edge.LastError.StartsWith(CallErrors.RateLimit, StringComparison.Ordinal),
        };

    private static CallStep CheckPassedCalls(EdgeTraffic edge, string shares)
    {
        if (edge.RecentSlowRequests >= SlowRequestsMin && edge.RecentSlowRequests > SlowShare * edge.RecentRequests)
        {
            var percent = 100 * edge.RecentSlowRequests / Math.Max(edge.RecentRequests, edge.RecentSlowRequests);
            return StepKinds.CallsSlow.About(
                edge.Destination,
                Invariant($"{percent:0}% of the responses take more than {CallCount.SlowTimeMin.TotalSeconds} s. ")
                    + Invariant($"The mean of all responses is {edge.MeanMilliseconds:0} ms")
            );
        }

        if (edge.IsUnconfirmed)
        {
            return StepKinds.CallsUnconfirmed.About(edge.Destination);
        }

        // A connection without a response is no failure, because protocols such as syslog never respond.
        return edge.MeanMilliseconds > 0
            ? StepKinds.CallsPass.About(edge.Destination, shares)
            : StepKinds.ConnectionsPass.About(
                edge.Destination,
                $"{shares}. With the protocol tcp, this shows only that the service accepts connections. "
                    + $"The errors of {edge.Destination} are invisible"
            );
    }

    private static CallStep DescribeFailure(CallStep kind, EdgeTraffic edge, string shares)
    {
        var cause =
            edge.LastError.Length > 0
                ? $"Last error of a proxy: {edge.LastError}"
                : "The destination responds with a status of 500 or higher";
        return kind.About(edge.Destination, shares + cause) with { Remedy = FindRemedy(edge) ?? kind.Remedy };
    }

    private static string? FindRemedy(EdgeTraffic edge) =>
        Array.Find(Remedies, it => edge.LastError.StartsWith(it.Error, StringComparison.Ordinal)).Remedy;
}
