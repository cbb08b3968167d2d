using Praetor.Foundation.Ids;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Text;
using Praetor.Model.Acl;
using Praetor.Model.Catalog;
using Praetor.Model.PreparedQueries;

namespace Praetor.Server.PreparedQueries;

/// <summary>
/// Validates a prepared query before it is proposed. The error texts are Consul's, except for sameness groups and the
/// target limit.
/// </summary>
public static class QueryRules
{
    /// <summary>The placeholder for a token secret that the caller may not see.</summary>
    public const string HiddenToken = AclToken.HiddenSecret;

    /// <summary>Returns the definition's validation error, or null.</summary>
    public static string? Validate(PreparedQuery query)
    {
        if (query is { Name: "", Session: "", Template.Type: "" })
        {
            return "Must be bound to a session";
        }

        if (query.Token == HiddenToken)
        {
            return $"Bad Token '{HiddenToken}', it looks like a query definition with a redacted token was submitted";
        }

        return Validate(query.Service) ?? ValidateTtl(query.Dns.Ttl);
    }

    /// <summary>Returns an error text if the ID is invalid, or null.</summary>
    public static string? ValidateId(string id) => UuidText.ValidateLookup(id, "prepared query");

    private static string? Validate(ServiceQuery service)
    {
        if (service.Service.Length == 0)
        {
            return "Must provide a Service name to query";
        }

        if (service is { SamenessGroup: not "", Peer: not "" })
        {
            return "SamenessGroup cannot be set with Peer";
        }

        if (
            service is
            {
                SamenessGroup: not "",
                Failover: { NearestN: not 0 } or { Datacenters.Count: > 0 } or { Targets.Count: > 0 }
            }
        )
        {
            return "SamenessGroup cannot be set with Failover";
        }

        if (service.Failover.NearestN < 0)
        {
            return $"Bad NearestN '{service.Failover.NearestN}', must be >= 0";
        }

        if (service.Failover is { Targets.Count: > 0 } and ({ NearestN: > 0 } or { Datacenters.Count: > 0 }))
        {
            return "Targets cannot be populated with NearestN or Datacenters";
        }

        if (service.Failover.Targets?.Count > SizeLimits.Requests.QueryTargets)
        {
            return SizeLimits.Reject($"Failover cannot have more than {SizeLimits.Requests.QueryTargets} Targets");
        }

        return ValidateMeta(service.NodeMeta) ?? ValidateMeta(service.ServiceMeta);
    }

    private static string? ValidateMeta(IReadOnlyDictionary<string, string>? meta) =>
        meta is null ? null : MetadataRules.Validate(meta, allowsReserved: true);

    private static string? ValidateTtl(string text)
    {
        if (text.Length == 0)
        {
            return null;
        }

        if (!GoDuration.TryParse(text, out var ttl, out var error))
        {
            return $"Bad DNS TTL '{text}': {error}";
        }

        if (ttl < GoDuration.Zero)
        {
            return $"DNS TTL '{ttl.Nanoseconds}', must be >=0";
        }

        return null;
    }
}
