using System.Text;
using Praetor.Foundation.Text;
using Praetor.Model.Mesh;

namespace Praetor.Model.ConfigEntries.Intentions;

/// <summary>
/// Validates intentions, with Consul's error texts and in its order. Servers apply these rules when they apply a change
/// of one intention from the log, so a rule that Consul 1.16 does not have would make the states of a mixed cluster
/// differ.
/// </summary>
public static class IntentionRules
{
    // As in Consul.
    private const int DescriptionBytesMax = 512;

    // Each such source expands to one intention per member of its sameness group, which gives up to 16,000 for one
    // destination.
    private const int GroupSourcesMax = 256;

    private const string ActionFault = "Action must be set to 'allow' or 'deny'";

    /// <summary>Returns the first validation error of a normalized config entry, or null.</summary>
    /// <param name="entry">The entry, with its sources sorted.</param>
    /// <param name="hasIds">
    /// Whether the write comes from the legacy API, which identifies intentions by ID. Only then may sources have
    /// metadata.
    /// </param>
    public static string? Validate(ServiceIntentions entry, bool hasIds) =>
        (entry.Name.Length == 0 ? "Name is required" : null)
        ?? ValidateWildcard("Name", entry.Name)
        ?? ValidateProviders(entry.Jwt)
        ?? JoinFaults(EntryRules.MetaFaults(entry.Meta))
        ?? (
            entry.Sources is { Count: > 0 } sources
                ? ValidateSources(sources, entry.Name, hasIds)
                : "At least one source is required"
        );

    /// <summary>Returns all validation errors of a legacy intention as one text, or null.</summary>
    public static string? ValidateLegacy(Intention intention) =>
        JoinFaults([
            intention.SourceName.Length == 0 ? "SourceName must be set" : null,
            intention.DestinationName.Length == 0 ? "DestinationName must be set" : null,
            ValidateWildcard("SourceName", intention.SourceName),
            ValidateWildcard("DestinationName", intention.DestinationName),
            ValidateDescription(intention.Description),
            .. EntryRules.MetaFaults(intention.Meta),
            ValidateAction(intention.Action),
            intention.Permissions is { Count: > 0 } ? "Permissions must not be set when using the legacy APIs" : null,
            intention.SourceType is "" or IntentionSource.ConsulType ? null : "SourceType must be set to 'consul'",
        ]);

    private static string? ValidateSources(IReadOnlyList<IntentionSource> sources, string destination, bool hasIds)
    {
        if (sources.Count(static it => it.SamenessGroup.Length > 0) > GroupSourcesMax)
        {
            return $"At most {GroupSourcesMax} sources can have a SamenessGroup";
        }

        var seen = new HashSet<(string Peer, string Group, string Name)>();
        foreach (var (at, source) in sources.Index())
        {
            if (ValidateSource(source, destination, hasIds) is { } fault)
            {
                return $"Sources[{at}].{fault}";
            }

            foreach (var (place, permission) in (source.Permissions ?? []).Index())
            {
                if ((ValidateAction(permission.Action) ?? ValidateHttp(permission.Http)) is { } wrong)
                {
                    return $"Sources[{at}].Permissions[{place}].{wrong}";
                }

                if (ValidateProviders(permission.Jwt) is { } providers)
                {
                    return providers;
                }
            }

            if (!seen.Add((source.Peer, source.SamenessGroup, source.Name)))
            {
                var place =
                    source.Peer.Length > 0 ? $"peer({GoQuote.Quote(source.Peer)}) "
                    : source.SamenessGroup.Length > 0 ? $"sameness-group({GoQuote.Quote(source.SamenessGroup)}) "
                    : "";
                return $"Sources[{at}] defines {place}{GoQuote.Quote(source.Name)} more than once";
            }
        }

        return null;
    }

    private static string? ValidateSource(IntentionSource source, string destination, bool hasIds) =>
        (source.Name.Length == 0 ? "Name is required" : null)
        ?? (
            source is { SamenessGroup: not "", Peer: not "" }
                ? "SamenessGroup: cannot set SamenessGroup and Peer at the same time"
                : null
        )
        ?? ValidateWildcard("Name", source.Name)
        ?? (source.Peer.Contains('*', StringComparison.Ordinal) ? "Peer: cannot use wildcard '*' in peer" : null)
        ?? ValidateDescription(source.Description)
        ?? (!hasIds && source.LegacyMeta is { Count: > 0 } ? "LegacyMeta must be omitted" : null)
        ?? ValidateDecision(source, destination)
        ?? (source.Type == IntentionSource.ConsulType ? null : "Type must be set to 'consul'");

    /// <summary>A source has either an action or permissions.</summary>
    private static string? ValidateDecision(IntentionSource source, string destination)
    {
        if (source.Permissions is not { Count: > 0 })
        {
            return ValidateAction(source.Action);
        }

        if (source.Action.Length > 0)
        {
            return "Action must be omitted if Permissions are specified";
        }

        if (destination == ServiceIntentions.Wildcard)
        {
            return "Permissions cannot be specified on intentions with wildcarded destinations";
        }

        return null;
    }

    private static string? ValidateHttp(HttpPermissionMatch? http)
    {
        if (http is null)
        {
            return "HTTP is required";
        }

        var paths = EntryRules.CountSet(http.PathExact, http.PathPrefix, http.PathRegex);
        var (headers, methods) = (http.Header ?? [], http.Methods ?? []);
        return ValidatePath("PathExact", http.PathExact)
            ?? ValidatePath("PathPrefix", http.PathPrefix)
            ?? (paths > 1 ? "HTTP should only contain at most one of PathExact, PathPrefix, or PathRegex" : null)
            ?? headers.Select(ValidateHeader).FirstOrDefault(static it => it is not null)
            ?? EntryRules.After("HTTP.", EntryRules.ValidateMethods(methods))
            ?? (paths + headers.Count + methods.Count == 0 ? "HTTP should not be empty" : null);
    }

    private static string? ValidatePath(string field, string path) =>
        path is "" or ['/', ..] ? null : $"HTTP.{field} doesn't start with '/': {GoQuote.Quote(path)}";

    private static string? ValidateHeader(HeaderMatch header, int at)
    {
        if (header.Name.Length == 0)
        {
            return $"HTTP.Header[{at}] missing required Name field";
        }

        if (
            (header.Present ? 1 : 0)
                + EntryRules.CountSet(header.Exact, header.Prefix, header.Suffix, header.Regex, header.Contains)
            != 1
        )
        {
            return $"HTTP.Header[{at}] should only contain one of Present, Exact, Prefix, Suffix, or Regex";
        }

        if (header is { IgnoreCase: true } and ({ Present: true } or { Regex: not "" }))
        {
            return $"HTTP.Header[{at}] can have IgnoreCase only with Exact, Prefix, Suffix, or Contains";
        }

        return null;
    }

    internal static string? ValidateProviders(JwtRequirement? jwt) =>
        JoinFaults(
            (jwt?.Providers ?? []).Select(static it => it.Name.Length == 0 ? "JWT provider name is required" : null)
        );

    private static string? ValidateWildcard(string field, string name) =>
        name != ServiceIntentions.Wildcard && name.Contains('*', StringComparison.Ordinal)
            ? $"{field}: wildcard character '*' cannot be used with partial values"
            : null;

    private static string? ValidateDescription(string description) =>
        Encoding.UTF8.GetByteCount(description) > DescriptionBytesMax
            ? $"Description exceeds maximum length {DescriptionBytesMax}"
            : null;

    private static string? ValidateAction(string action) => action is "allow" or "deny" ? null : ActionFault;

    private static string? JoinFaults(IEnumerable<string?> faults) => EntryRules.ValidateAll(faults.OfType<string>());
}
