using Praetor.Foundation.Text;
using Praetor.Gossip.Serf;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>
/// Decides which members the LAN pool accepts. An agent must belong to this datacenter and have a unique node ID. Other
/// Serf members are accepted too, but the leader does not register them.
/// </summary>
/// <param name="datacenter">This agent's datacenter.</param>
/// <param name="nodeName">This agent's name.</param>
/// <param name="nodeId">This agent's ID.</param>
internal sealed class LanAdmission(string datacenter, string nodeName, string nodeId)
{
    /// <summary>Older agents generated a new ID at each start.</summary>
    private static readonly Version IdsSince = new(0, 8, 5);

    /// <summary>Whether to accept a member.</summary>
    public bool Admits(SerfMember member) => Validate([member]) is null;

    /// <summary>
    /// Consul's error text if the members of another pool must not be merged with this one; null if they may.
    /// </summary>
    public string? Validate(IReadOnlyList<SerfMember> members)
    {
        var names = new Dictionary<string, string>(NameCase.Comparer);
        foreach (var member in members)
        {
            if (ValidateId(member, names) is { } conflict)
            {
                return conflict;
            }

            var role = member.Tags.GetValueOrDefault("role");
            var theirs = member.Tags.GetValueOrDefault("dc", "");
            if (role is MemberRoles.Server or MemberRoles.Client && theirs != datacenter)
            {
                return $"Member '{member.Name}' part of wrong datacenter '{theirs}'";
            }
        }

        return null;
    }

    /// <summary>The node ID of a member, in lower case; null if it has no stable ID.</summary>
    public static string? FindNodeId(SerfMember member) =>
        member.Tags.GetValueOrDefault("id", "") is { Length: > 0 } id && HasLastingId(member)
            ? NameCase.Lower(id)
            : null;

    private string? ValidateId(SerfMember member, Dictionary<string, string> names)
    {
        // A member that left may return under another name.
        var id = member.Tags.GetValueOrDefault("id", "");
        if (id.Length == 0 || member.Status == MemberStatus.Left || !HasLastingId(member))
        {
            return null;
        }

        if (NameCase.Same(id, nodeId) && member.Name != nodeName)
        {
            return $"Member '{member.Name}' has conflicting node ID '{id}' with this agent's ID";
        }

        if (names.TryGetValue(id, out var other) && other != member.Name)
        {
            return $"Member '{member.Name}' has conflicting node ID '{id}' with member '{other}'";
        }

        names[id] = member.Name;
        return null;
    }

    private static bool HasLastingId(SerfMember member) => MemberVersion.Parse(member.Tags) >= IdsSince;
}
