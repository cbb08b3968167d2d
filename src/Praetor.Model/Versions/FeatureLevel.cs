using static System.FormattableString;

namespace Praetor.Model.Versions;

/// <summary>
/// A set of replicated features: a cluster version and, within version 0, a release of Consul's free edition. Each level
/// has all features of the lower levels. The default is <see cref="Consul116"/>.
/// </summary>
public readonly record struct FeatureLevel : IComparable<FeatureLevel>
{
    // The releases whose features have been recorded, in ascending order.
    private static readonly Version[] Releases = [new(1, 16), new(1, 19, 2), new(1, 22)];

    // An index of Releases at version 0, and 0 at every other version.
    private readonly int _step;

    private FeatureLevel(int version, int step)
    {
        Version = version;
        _step = step;
    }

    public static FeatureLevel Consul116 => default;

    public static FeatureLevel Consul1192 => new(ClusterVersions.Consul, step: 1);

    public static FeatureLevel Consul122 => new(ClusterVersions.Consul, step: 2);

    public static FeatureLevel V1 => FromVersion(ClusterVersions.V1);

    /// <summary>
    /// The lowest level that has all <see cref="ClusterFeatures"/>. An agent of this level understands every record.
    /// Higher levels change only how the servers apply commands.
    /// </summary>
    public static FeatureLevel AllFeatures => V1;

    /// <summary>The highest level that this executable supports.</summary>
    public static FeatureLevel Latest => FromVersion(ClusterVersions.Latest);

    /// <summary>One of the <see cref="ClusterVersions"/>.</summary>
    public int Version { get; }

    /// <summary>The first Consul release with this level, such as <c>1.19.2</c>. Empty above version 0.</summary>
    public string ConsulRelease => Version == ClusterVersions.Consul ? Releases[_step].ToString() : "";

    /// <summary>The lowest level above this one.</summary>
    public FeatureLevel Next =>
        Version == ClusterVersions.Consul && _step + 1 < Releases.Length
            ? new(Version, _step + 1)
            : FromVersion(Version + 1);

    public static bool operator <(FeatureLevel left, FeatureLevel right) => left.CompareTo(right) < 0;

    public static bool operator <=(FeatureLevel left, FeatureLevel right) => left.CompareTo(right) <= 0;

    public static bool operator >(FeatureLevel left, FeatureLevel right) => left.CompareTo(right) > 0;

    public static bool operator >=(FeatureLevel left, FeatureLevel right) => left.CompareTo(right) >= 0;

    public static FeatureLevel Max(FeatureLevel left, FeatureLevel right) => left > right ? left : right;

    public static FeatureLevel Min(FeatureLevel left, FeatureLevel right) => left < right ? left : right;

    /// <summary>Returns the level of a cluster version.</summary>
    /// <param name="consulRelease">Counts only at version 0, where anything but a release means Consul 1.16.</param>
    public static FeatureLevel FromVersion(int version, string? consulRelease = null) =>
        version == ClusterVersions.Consul ? ParseConsul(consulRelease) ?? Consul116 : new(version, step: 0);

    /// <summary>
    /// Returns the level of the last recorded release that is not after <paramref name="release"/>. An older or unknown
    /// release gets the lowest level.
    /// </summary>
    public static FeatureLevel FromConsul(Version? release) =>
        new(ClusterVersions.Consul, Math.Max(0, Array.FindLastIndex(Releases, it => it <= release)));

    /// <summary>
    /// Returns the level of a Consul release such as <c>1.21.5</c> or <c>v1.22.0-rc1</c>, or null if the text is no release from 1.16 on. The
    /// lower bound keeps Praetor's own version from being mistaken for a Consul release.
    /// </summary>
    public static FeatureLevel? ParseConsul(string? text) =>
        System.Version.TryParse(text?.TrimStart('v').Split('-')[0], out var release) && release >= Releases[0]
            ? FromConsul(release)
            : null;

    public int CompareTo(FeatureLevel other) => (Version, _step).CompareTo((other.Version, other._step));

    /// <summary>Returns a phrase for messages, such as <c>version 1</c> or <c>version 0 (Consul 1.22)</c>.</summary>
    public override string ToString() =>
        Invariant($"version {Version}") + (_step > 0 ? $" (Consul {ConsulRelease})" : "");
}
