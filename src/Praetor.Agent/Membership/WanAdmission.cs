using Praetor.Gossip.Serf;
using Praetor.Model.Membership;

namespace Praetor.Agent.Membership;

/// <summary>Admits only servers to the WAN pool.</summary>
internal static class WanAdmission
{
    private static readonly string[] NumbersOfServers = ["port", "vsn"];

    /// <summary>Whether to accept a member.</summary>
    public static bool Admits(SerfMember member) => IsServer(member);

    /// <summary>
    /// Consul's error text if the members of another pool must not be merged with this one; null if they may.
    /// </summary>
    public static string? Validate(IReadOnlyList<SerfMember> members) =>
        members.FirstOrDefault(static member => !IsServer(member)) is { } other
            ? $"Member '{other.Name}' is not a server"
            : null;

    private static bool IsServer(SerfMember member) =>
        member.Tags.GetValueOrDefault("role") == MemberRoles.Server
        && member.Tags.ContainsKey("build")
        && Array.TrueForAll(NumbersOfServers, tag => ushort.TryParse(member.Tags.GetValueOrDefault(tag), out _));
}
