using Envoy.Config.Rbac.V3;

namespace Praetor.Proxy.Authorization;

/// <summary>Simplifies the permissions of a policy that allows, without changing what they mean to Envoy.</summary>
/// <remarks>
/// The first permission of an intention that matches decides. The agent expresses this as Consul does: each permission
/// is its own match, followed by an exclusion of each earlier match, with the earliest match last. The proxy widens an
/// exclusion to all readings of a request, which is right only if the excluded match could deny the request.
/// For example, "A, or B and not A" would allow <c>/a;x</c> by neither part. It is equal to "A or B".
/// </remarks>
internal static class RedundantExclusions
{
    /// <summary>Removes each exclusion of a match that the same policy allows without a further condition.</summary>
    public static List<Permission> RemoveFrom(IReadOnlyList<Permission> permissions)
    {
        var start = new Sequence();
        foreach (var permission in permissions)
        {
            var (match, excluded) = Split(permission);
            excluded.Append(match).Aggregate(start, static (it, next) => it.Append(next)).EndsWithAllowed = true;
        }

        return [.. permissions.Select(it => Simplify(it, start))];
    }

    /// <summary>Returns the excluded matches with the earliest first. A permission of another shape has none.</summary>
    private static (Permission Match, List<Permission> Excluded) Split(Permission permission) =>
        permission.AndRules?.Rules is { Count: > 1 } rules && rules.Skip(1).All(static it => it.NotRule is not null)
            ? (rules[0], [.. rules.Skip(1).Reverse().Select(static it => it.NotRule)])
            : (permission, []);

    private static Permission Simplify(Permission permission, Sequence start)
    {
        if (permission.AndRules?.Rules is not { Count: > 1 } rules)
        {
            return permission;
        }

        var (match, excluded) = Split(permission);
        if (excluded.Count == 0)
        {
            // A JWT requirement follows the match and its exclusions.
            return Join([Simplify(rules[0], start), .. rules.Skip(1)]);
        }

        List<Permission> kept = [match];
        var earlier = start;
        foreach (var other in excluded)
        {
            earlier = earlier.Append(other);
            if (!earlier.EndsWithAllowed)
            {
                kept.Add(new Permission { NotRule = other });
            }
        }

        return Join(kept);
    }

    private static Permission Join(List<Permission> rules) => new() { AndRules = new() { Rules = { rules } } };

    /// <summary>
    /// The first matches of an intention, as a node of a prefix tree. The position of a match counts, because an
    /// intention can deny a match and later allow the same match.
    /// </summary>
    private sealed class Sequence
    {
        private readonly Dictionary<Permission, Sequence> _longer = [];

        /// <summary>Whether the policy allows the last match if none of the earlier matches holds.</summary>
        public bool EndsWithAllowed { get; set; }

        public Sequence Append(Permission match) =>
            _longer.TryGetValue(match, out var known) ? known : _longer[match] = new();
    }
}
