using Praetor.Foundation.Text;
using static Praetor.Model.ConfigEntries.EntryRules;

namespace Praetor.Model.ConfigEntries.Routing;

/// <summary>
/// Validates the settings of a <see cref="LoadBalancer"/>. The error texts and their order are Consul's.
/// </summary>
internal static class LoadBalancerRules
{
    public static string? Validate(LoadBalancer balancer)
    {
        var policy = GoQuote.Quote(balancer.Policy);
        return balancer switch
        {
            { Policy: not ("" or "random" or "round_robin" or "least_request" or "ring_hash" or "maglev") } =>
                $"Bad LoadBalancer policy: {policy} is not supported",
            { Policy: not "ring_hash", RingHashConfig: not null } =>
                $"Bad LoadBalancer configuration. RingHashConfig specified for incompatible load balancing policy {policy}",
            { Policy: not "least_request", LeastRequestConfig: not null } =>
                $"Bad LoadBalancer configuration. LeastRequestConfig specified for incompatible load balancing policy {policy}",
            { HashPolicies.Count: > 0 } when !balancer.IsHashBased() =>
                $"Bad LoadBalancer configuration: HashPolicies specified for non-hash-based Policy: {policy}",
            _ => ValidateFirst(
                balancer.HashPolicies,
                static (hash, at) => After($"Bad LoadBalancer HashPolicy[{at}]: ", Validate(hash))
            ),
        };
    }

    private static string? Validate(HashPolicy hash)
    {
        var field = GoQuote.Quote(hash.Field);
        return hash switch
        {
            { Field: not ("" or "header" or "cookie" or "query_parameter") } => $"{field} is not a supported field",
            { SourceIP: true, Field: not "" } =>
                $"A single hash policy cannot hash both a source address and a {field}",
            { SourceIP: true, FieldValue: not "" } => "A FieldValue cannot be specified when hashing SourceIP",
            { Field: not "", FieldValue: "" } => $"Field {field} was specified without a FieldValue",
            { Field: "", FieldValue: not "" } => "FieldValue requires a Field to apply to",
            { CookieConfig: not null, Field: not "cookie" } => $"cookie_config provided for {field}",
            { CookieConfig: { Session: true } cookie } when cookie.Ttl != GoDuration.Zero =>
                "a session cookie cannot have an associated TTL",
            _ => null,
        };
    }
}
