using Praetor.Foundation.Text;
using Praetor.Mesh.Chains;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;

namespace Praetor.Mesh.Intentions;

/// <summary>
/// Recognizes the intentions that Envoy enforces differently under Consul 1.16. The checks for both directions of a
/// migration use it.
/// </summary>
public static class ConsulEnforcement
{
    /// <summary>
    /// Consul gives Envoy a rule for each source whose action is not the default. It does so for <c>eve => *</c> even
    /// if <c>* => shop</c> has the higher precedence, and that rule then decides. Praetor follows the precedence.
    /// </summary>
    public static IEnumerable<(Intention Exception, Intention Deciding)> IgnoredPrecedences(
        IReadOnlyList<Intention> intentions,
        bool allowsByDefault
    ) =>
        from cluster in intentions.GroupBy(static it => it.SourcePeer, StringComparer.Ordinal)
        let byDestination = cluster.ToLookup(static it => it.DestinationName, StringComparer.Ordinal)
        let exceptions = byDestination[ServiceIntentions.Wildcard]
            .Where(it => it.SourceName != ServiceIntentions.Wildcard && (it.Action == "allow") != allowsByDefault)
            .ToList()
        where exceptions.Count > 0
        from destination in byDestination
        where destination.Key != ServiceIntentions.Wildcard
        // Precedence among one peer's sources works as it does among local sources.
        let decidingFor = IntentionSet.DecidingAmong(
            IntentionSet.Ordered(destination.Concat(exceptions).Select(static it => it with { SourcePeer = "" })),
            static it => it.SourceName
        )
        from exception in exceptions
        let deciding = decidingFor(exception.SourceName) ?? exception
        where deciding.SourceName == ServiceIntentions.Wildcard && deciding.Action != exception.Action
        select (exception, deciding);

    /// <summary>Consul ignores the requirement under default allow, and for a TCP service.</summary>
    public static bool RequiresJwt(Intention intention) =>
        intention.Action != "deny"
        && (intention.Permissions ?? [])
            .Select(static it => it.Jwt)
            .Append(intention.Jwt)
            .Any(static it => it?.Providers is { Count: > 0 });

    public static bool HasTcpDestination(Intention intention, EntrySet entries) =>
        intention.DestinationName != ServiceIntentions.Wildcard
        && !Protocols.IsHttp(Protocols.Resolve(entries, intention.DestinationName));

    /// <summary>Consul does not normalize a path before it evaluates such an intention.</summary>
    public static bool MatchesPaths(Intention intention) =>
        (intention.Permissions ?? []).Any(static it =>
            it.Http is { PathExact.Length: > 0 } or { PathPrefix.Length: > 0 } or { PathRegex.Length: > 0 }
        );

    public static string GetName(Intention intention) =>
        $"{GoQuote.Quote(intention.SourceName)}{(intention.SourcePeer.Length > 0 ? $" of peer {GoQuote.Quote(intention.SourcePeer)}" : "")} => {GoQuote.Quote(intention.DestinationName)}";
}
