using System.Reflection;
using Praetor.Model.Versions;

namespace Praetor.Model;

/// <summary>The versions that this program reports to clients of Consul and to users.</summary>
public static class Release
{
    /// <summary>
    /// The Consul version whose APIs Praetor implements. Clients see it as the version, next to <see cref="Revision"/>,
    /// and enable features by it.
    /// </summary>
    public const string ConsulVersion = "1.20.0";

    /// <summary>The prefix of <see cref="Revision"/>, by which servers recognize other Praetor servers.</summary>
    public const string RevisionPrefix = "praetor-";

    /// <summary>Praetor's own version in the form of Semantic Versioning, such as <c>1.2.0</c>.</summary>
    public static string Version { get; } = ReadVersion();

    /// <summary>Praetor's version as it is reported where Consul reports its revision.</summary>
    public static string Revision { get; } = RevisionPrefix + Version;

    /// <summary>
    /// The time of a release's commit in UTC, such as <c>2027-01-05T09:30:00Z</c>. Other builds have the placeholder of
    /// a Consul build without a date, so that a new commit does not compile everything again.
    /// </summary>
    public static string BuildDate { get; } =
        typeof(Release)
            .Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .FirstOrDefault(static it => it.Key == nameof(BuildDate))
            ?.Value
        ?? "1970-01-01T00:00:01Z";

    /// <summary>
    /// The gossip tag <c>build</c>, such as <c>1.20.0:cv1:praetor-1.0.0</c>. The middle part is the highest cluster
    /// version that this executable supports. It has no tag of its own, so that members have exactly Consul's tags.
    /// </summary>
    public static string BuildTag => $"{ConsulVersion}:cv{ClusterVersions.Latest}:{Revision}";

    private static string ReadVersion()
    {
        var version =
            typeof(Release).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion
            ?? "0.0.0";
        // The compiler appends the commit after a plus sign.
        return version.Split('+')[0];
    }
}
