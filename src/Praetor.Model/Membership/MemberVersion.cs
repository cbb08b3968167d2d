using System.Buffers;
using System.Globalization;
using Praetor.Foundation.Ids;
using Praetor.Model.Versions;

namespace Praetor.Model.Membership;

/// <summary>
/// Reads the version that a gossip member announces. Other members use it to decide which features the member supports.
/// </summary>
public static class MemberVersion
{
    private static readonly SearchValues<char> VersionCharacters = SearchValues.Create("0123456789.");

    /// <summary>
    /// The numbers at the start of the tag <c>build</c>, as in "1.16.4+ent:f8cda0a9"; null if there are none.
    /// </summary>
    public static Version? Parse(IReadOnlyDictionary<string, string> tags)
    {
        var build = ReadText(tags).AsSpan();
        var end = build.IndexOfAnyExcept(VersionCharacters);
        return Version.TryParse(end < 0 ? build : build[..end], out var version) ? version : null;
    }

    /// <summary>
    /// The tag <c>build</c> without the colon and what follows it (the revision, or our own version), as in
    /// "1.16.4+ent".
    /// </summary>
    public static string ReadText(IReadOnlyDictionary<string, string> tags) =>
        tags.GetValueOrDefault("build", "").Split(':')[0];

    /// <summary>
    /// Returns the highest level that a member supports. For Praetor, only the cluster version in its
    /// <see cref="Release.BuildTag"/> counts, and never the Consul release with which that tag begins.
    /// </summary>
    public static FeatureLevel ReadLevel(IReadOnlyDictionary<string, string> tags)
    {
        if (!IsPraetor(tags))
        {
            return FeatureLevel.FromConsul(Parse(tags));
        }

        return
            tags["build"].Split(':') is [_, ['c', 'v', .. var number], ..]
            && ushort.TryParse(number, CultureInfo.InvariantCulture, out var version)
            ? FeatureLevel.FromVersion(version)
            : FeatureLevel.Consul116;
    }

    /// <summary>Returns the Raft cluster ID that a server announces in its tag <c>build</c>, or null.</summary>
    public static RaftClusterId? FindRaftClusterId(IReadOnlyDictionary<string, string> tags) =>
        tags.GetValueOrDefault("build", "").Split(':') is [_, _, var id, _, ..] ? RaftClusterId.Parse(id) : null;

    /// <summary>
    /// Inserts a Raft cluster ID into a <see cref="Release.BuildTag"/>. The revision stays the last part of the tag, where
    /// <see cref="Describe"/> reads it.
    /// </summary>
    public static string? AddRaftClusterId(string? build, RaftClusterId id) =>
        build?.Split(':') is [var consul, var cluster, var revision] ? $"{consul}:{cluster}:{id}:{revision}" : build;

    /// <summary>Names a member's product and release, as in <c>praetor-1.0.0</c> or <c>consul-1.16.4</c>.</summary>
    public static string Describe(IReadOnlyDictionary<string, string> tags) =>
        IsPraetor(tags) ? tags["build"].Split(':')[^1] : $"consul-{ReadText(tags)}";

    public static bool IsPraetor(IReadOnlyDictionary<string, string> tags) =>
        tags.GetValueOrDefault("build", "").Contains(Release.RevisionPrefix, StringComparison.Ordinal);
}
