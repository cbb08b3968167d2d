using System.Globalization;
using System.Text.Json;

namespace Praetor.Cli.Troubleshooting;

/// <summary>One result of <c>troubleshoot proxy</c>.</summary>
/// <param name="Advice">What to do about it; null if all is well.</param>
internal sealed record Finding(string Text, string? Advice = null)
{
    /// <summary>Whether it only counts earlier events, which may have been repaired since.</summary>
    public bool IsHistory { get; init; }
}

/// <summary>Evaluates the responses of Envoy's admin interface.</summary>
internal static class ProxyFindings
{
    public const string RejectedCounter = "update_rejected";
    public const string FailedCounter = "upstream_cx_connect_fail";

    private const string SeeAgent = "Look for the cause in the logs of the agent and of Envoy";

    /// <param name="response">The response from <c>/certs</c>.</param>
    public static Finding CheckCertificates(JsonElement response, DateTimeOffset now)
    {
        var leaves = response.At("certificates.cert_chain").ToList();
        if (leaves.Count == 0)
        {
            return new(
                "Envoy has no certificate",
                $"Envoy receives its certificate together with its listeners and clusters. {SeeAgent}"
            );
        }

        DateTimeOffset? TimeAt(JsonElement certificate, string name) =>
            DateTimeOffset.TryParse(certificate.TextAt(name), CultureInfo.InvariantCulture, out var time) ? time : null;

        return leaves
            .Concat(response.At("certificates.ca_cert"))
            .Any(it => TimeAt(it, "expiration_time") < now || TimeAt(it, "valid_from") > now)
            ? new(
                "A certificate has expired or is not valid yet",
                "Check this host's clock, and that the agent reaches the servers"
            )
            : new("Certificates are valid");
    }

    /// <param name="response">The response from <c>/stats</c>.</param>
    public static IEnumerable<Finding> CheckCounters(JsonElement response)
    {
        long Sum(string counter) =>
            response
                .At("stats")
                .Where(it => it.TextAt("name").EndsWith(counter, StringComparison.Ordinal))
                .Sum(static it =>
                    long.TryParse(it.TextAt("value"), CultureInfo.InvariantCulture, out var count) ? count : 0
                );

        var (rejected, failed) = (Sum(RejectedCounter), Sum(FailedCounter));
        yield return new($"Envoy has {rejected} rejected configurations", rejected > 0 ? SeeAgent : null)
        {
            IsHistory = true,
        };
        yield return new(
            $"Envoy has detected {failed} connection failure(s)",
            failed > 0 ? "If the number grows, check the network between the proxies" : null
        )
        {
            IsHistory = true,
        };
    }

    /// <summary>Follows an upstream from its listener to its endpoints.</summary>
    /// <param name="clusters">The response from <c>/clusters</c>.</param>
    /// <param name="wanted">The upstream's ID, or one of its IP addresses.</param>
    public static IEnumerable<Finding> CheckUpstream(ConfigDump dump, JsonElement clusters, string wanted)
    {
        foreach (var rejection in dump.Rejections)
        {
            yield return new(
                $"Envoy has rejected a listener: {rejection}",
                "Check the proxy's configuration and its escape hatches"
            );
        }

        var upstreams = dump.Upstreams.Where(it => it.Id == wanted || it.Addresses.Contains(wanted)).ToList();
        var subject = $"for upstream \"{wanted}\"";
        yield return Found(
            upstreams.Count > 0,
            $"Listener {subject}",
            "Check the upstreams of the proxy's registration, or in transparent mode the intentions. `troubleshoot upstreams` lists what Envoy has"
        );
        foreach (var route in upstreams.Select(static it => it.Route).Where(static it => it.Length > 0).Distinct())
        {
            yield return Found(dump.HasRoute(route), $"Route {subject}", SeeAgent);
        }

        foreach (var cluster in upstreams.SelectMany(static it => it.Clusters).Distinct())
        {
            yield return Found(dump.HasCluster(cluster), $"Cluster \"{cluster}\" {subject}", SeeAgent);
            if (dump.HasCluster(cluster) && !dump.PassesThrough(cluster))
            {
                yield return Found(
                    dump.ListMembers(cluster).Any(member => HasHealthyEndpoint(clusters, member)),
                    $"Healthy endpoints for cluster \"{cluster}\" {subject}",
                    "Check that the upstream and its sidecar are registered and pass their checks, and that a subset matches them"
                );
            }
        }
    }

    private static Finding Found(bool isFound, string what, string advice) =>
        isFound ? new($"{what} found") : new($"No {char.ToLowerInvariant(what[0])}{what[1..]}", advice);

    private static bool HasHealthyEndpoint(JsonElement clusters, string name) =>
        clusters
            .At("cluster_statuses")
            .Where(it => it.TextAt("name") == name)
            .SelectMany(static it => it.At("host_statuses.health_status"))
            .Any(static health =>
                health.TextAt("eds_health_status") is "HEALTHY" or "DEGRADED" or "UNKNOWN" or ""
                && !health.At("failed_outlier_check").Any(static it => it.ValueKind == JsonValueKind.True)
            );
}
