using Praetor.Gossip.Wire;

namespace Praetor.Gossip.Swim;

/// <summary>
/// Checks whether two pools may merge. Every alive node must use versions of the memberlist protocol and the
/// application protocol that all other alive nodes support.
/// </summary>
internal static class VersionCheck
{
    /// <summary>Returns memberlist's error text if they may not merge, otherwise null.</summary>
    public static string? Validate(IReadOnlyList<SwimNode> ours, IReadOnlyList<PushPullNode> theirs)
    {
        var protocol = VersionRange.All;
        var application = VersionRange.All;
        foreach (var (_, versions) in Present(ours, theirs))
        {
            protocol = protocol.Narrow(versions.Min, versions.Max);
            application = application.Narrow(versions.DelegateMin, versions.DelegateMax);
        }

        foreach (var (name, versions) in Present(ours, theirs))
        {
            if (!protocol.Holds(versions.Current))
            {
                return $"Node '{name}' protocol version ({versions.Current}) is incompatible: [{protocol.Min}, {protocol.Max}]";
            }

            if (!application.Holds(versions.DelegateCurrent))
            {
                return $"Node '{name}' delegate protocol version ({versions.DelegateCurrent}) is incompatible: [{application.Min}, {application.Max}]";
            }
        }

        return null;
    }

    private static IEnumerable<(string Name, ProtocolVersions Versions)> Present(
        IReadOnlyList<SwimNode> ours,
        IReadOnlyList<PushPullNode> theirs
    )
    {
        foreach (var node in theirs)
        {
            // Nodes that are not alive, or too old to announce their versions, are ignored.
            if (node is { State: NodeState.Alive, Versions: { } versions })
            {
                yield return (node.Name, versions);
            }
        }

        foreach (var node in ours)
        {
            if (node.State == NodeState.Alive)
            {
                yield return (node.Name, node.Versions);
            }
        }
    }

    private readonly record struct VersionRange(byte Min, byte Max)
    {
        public static VersionRange All => new(byte.MinValue, byte.MaxValue);

        public VersionRange Narrow(byte min, byte max) => new(Math.Max(Min, min), Math.Min(Max, max));

        public bool Holds(byte version) => version >= Min && version <= Max;
    }
}
