using Praetor.Foundation.Wire;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Intentions;
using Praetor.Model.Mesh;

namespace Praetor.Mesh.Intentions;

/// <summary>
/// Converts the sources in config entries to intentions, sorts them by precedence, and authorizes connections. Pure.
/// </summary>
public static class IntentionSet
{
    /// <summary>
    /// Converts a source to an intention. Only a legacy intention, which has an ID, gets timestamps, its own metadata
    /// and a hash.
    /// </summary>
    public static Intention ToIntention(ServiceIntentions entry, IntentionSource source)
    {
        var intention = new Intention
        {
            Description = source.Description,
            SourceNS = Intention.DefaultNamespace,
            SourceName = source.Name,
            SourcePeer = source.Peer,
            SourceSamenessGroup = source.SamenessGroup,
            SourceType = source.Type,
            DestinationNS = Intention.DefaultNamespace,
            DestinationName = entry.Name,
            Action = source.Action,
            Permissions = source.Permissions,
            Jwt = entry.Jwt,
            Meta = entry.Meta,
            Precedence = source.Precedence,
            CreateIndex = entry.CreateIndex,
            ModifyIndex = entry.ModifyIndex,
        };
        return source.LegacyID.Length == 0
            ? intention
            : (
                intention with
                {
                    ID = source.LegacyID,
                    Meta = source.LegacyMeta,
                    CreatedAt = source.LegacyCreateTime ?? GoTime.Zero,
                    UpdatedAt = source.LegacyUpdateTime ?? GoTime.Zero,
                }
            ).WithHash();
    }

    /// <summary>
    /// Converts an intention to a source for its destination's config entry. It has legacy fields only if the intention
    /// has an ID.
    /// </summary>
    public static IntentionSource ToSource(Intention intention)
    {
        var source = new IntentionSource
        {
            Name = intention.SourceName,
            SamenessGroup = intention.SourceSamenessGroup,
            Type = intention.SourceType,
            Action = intention.Action,
            Permissions = intention.Permissions,
            Description = intention.Description,
        };
        return intention.ID.Length == 0
            ? source
            : source with
            {
                LegacyID = intention.ID,
                LegacyMeta = intention.Meta,
                LegacyCreateTime = intention.CreatedAt,
                LegacyUpdateTime = intention.UpdatedAt,
            };
    }

    /// <summary>
    /// Replaces each intention for a sameness group with one intention per member, in the order of
    /// <see cref="Ordered"/>. A source that names the member directly takes precedence.
    /// </summary>
    /// <param name="ordered">Intentions as <see cref="Ordered"/> gives them.</param>
    /// <param name="groupOf">Finds a group by its name.</param>
    public static List<Intention> ForMembers(List<Intention> ordered, Func<string, SamenessGroup?> groupOf) =>
        !ordered.Exists(static it => it.SourceSamenessGroup.Length > 0)
            ? ordered
            : Ordered(
                ordered
                    .Where(static it => it.SourceSamenessGroup.Length == 0)
                    .Concat(
                        from intention in ordered
                        where intention.SourceSamenessGroup.Length > 0
                        // This cluster can be in several groups. If they disagree, the one that denies wins.
                        orderby intention.Action != "deny"
                        from peer in groupOf(intention.SourceSamenessGroup)?.Clusters() ?? []
                        select intention with
                        {
                            SourcePeer = peer,
                            SourceSamenessGroup = "",
                        }
                    )
                    .DistinctBy(static it => (it.DestinationName, it.SourcePeer, it.SourceName))
            );

    /// <summary>
    /// Sorts by descending precedence, and then by source peer, source name and destination, so that the order is
    /// total.
    /// </summary>
    public static List<Intention> Ordered(IEnumerable<Intention> intentions) =>
        [
            .. intentions
                .OrderByDescending(static it => it.Precedence)
                .ThenBy(static it => it.SourcePeer, StringComparer.Ordinal)
                .ThenBy(static it => it.SourceName, StringComparer.Ordinal)
                .ThenBy(static it => it.DestinationName, StringComparer.Ordinal),
        ];

    /// <summary>
    /// Whether a name in an intention applies to a service: it is the wildcard, or exactly that name.
    /// </summary>
    public static bool Covers(string name, string service) => name == ServiceIntentions.Wildcard || name == service;

    /// <summary>
    /// The intention that decides a connection between two services of this cluster; null if the default decides.
    /// </summary>
    /// <param name="ordered">Intentions as <see cref="Ordered"/> gives them.</param>
    /// <param name="source">The calling service.</param>
    /// <param name="destination">The service that is called.</param>
    public static Intention? Deciding(IEnumerable<Intention> ordered, string source, string destination) =>
        ordered.FirstOrDefault(it =>
            it.SourcePeer.Length == 0 && Covers(it.SourceName, source) && Covers(it.DestinationName, destination)
        );

    /// <summary>
    /// Builds a constant-time lookup of the deciding intention between one fixed service and any other service.
    /// </summary>
    /// <param name="ordered">The intentions that apply to the fixed service, in order of precedence.</param>
    /// <param name="otherEnd">Selects the name of the other service from an intention.</param>
    public static Func<string, Intention?> DecidingAmong(
        IEnumerable<Intention> ordered,
        Func<Intention, string> otherEnd
    )
    {
        var first = ordered
            .Where(static it => it.SourcePeer.Length == 0)
            .DistinctBy(otherEnd, StringComparer.Ordinal)
            .ToDictionary(otherEnd, StringComparer.Ordinal);
        var wildcard = first.GetValueOrDefault(ServiceIntentions.Wildcard);
        return service =>
            first.GetValueOrDefault(service) is { } named && !(wildcard?.Precedence > named.Precedence)
                ? named
                : wildcard;
    }

    /// <summary>Whether any request may pass: an intention with permissions counts as allowing.</summary>
    public static bool AllowsAnyRequest(Intention? deciding, bool byDefault) =>
        deciding is { Permissions.Count: > 0 } || AllowsConnection(deciding, byDefault);

    /// <summary>
    /// Whether a connection is allowed as a whole. An intention with permissions denies it, because permissions can
    /// only be evaluated for a request.
    /// </summary>
    /// <param name="deciding">What <see cref="Deciding"/> has found.</param>
    /// <param name="byDefault">Whether a connection is allowed if no intention matches.</param>
    public static bool AllowsConnection(Intention? deciding, bool byDefault) =>
        deciding is null ? byDefault : deciding is { Action: "allow", Permissions: not { Count: > 0 } };

    /// <summary>
    /// The decision for a client that sees no requests, and therefore cannot verify a JSON Web Token (JWT).
    /// </summary>
    public static bool AllowsWithoutJwt(Intention? deciding, bool byDefault) =>
        AllowsConnection(deciding, byDefault) && deciding is not { Jwt.Providers.Count: > 0 };
}
