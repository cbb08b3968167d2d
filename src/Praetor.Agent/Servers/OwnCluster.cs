using System.Globalization;
using Praetor.Foundation.Ids;

namespace Praetor.Agent.Servers;

/// <summary>What a client agent remembers about its own Raft cluster, and the text of the file that keeps it. Pure.</summary>
internal sealed record OwnCluster(UsedCluster Cluster)
{
    /// <summary>
    /// The <see cref="UsedCluster.Key"/> of each cluster that had a leader at the same time as this cluster. Such a
    /// cluster runs beside this cluster, and is not its replacement.
    /// </summary>
    public IReadOnlyList<string> Rivals { get; init; } = [];

    /// <summary>
    /// How long the agent has used other clusters since a server of this cluster was last alive. Only the agent's
    /// running time counts, so neither a long power cut nor a jump of the clock makes the agent forget its cluster.
    /// </summary>
    public TimeSpan Absence { get; init; }

    /// <summary>Until when a new agent may still correct its first choice. This time is not saved.</summary>
    public TimeSpan TrialEnd { get; init; }

    /// <summary>Reads the result of <see cref="Format"/>. Returns null if the text is damaged.</summary>
    /// <param name="assumesAcls">Applies if the text has no line <c>acls</c>, as in the files of version 1.0.0.</param>
    public static OwnCluster? Parse(string text, bool assumesAcls)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        if (lines is not [var key, .. var rest] || (RaftClusterId.Parse(key) is null && key != UsedCluster.NoId))
        {
            return null;
        }

        var fields = rest.Select(static it => it.Split('=', 2))
            .ToLookup(static it => it.Length == 2 ? it[0] : null, static it => it[^1]);
        if (!uint.TryParse(fields["absence"].FirstOrDefault("0"), CultureInfo.InvariantCulture, out var seconds))
        {
            return null;
        }

        var cluster = new UsedCluster(RaftClusterId.Parse(key), [.. fields[null]])
        {
            Origin = fields["origin"].FirstOrDefault(),
            HasAcls = fields["acls"].FirstOrDefault() is { } acls ? acls != "0" : assumesAcls,
        };
        return new(cluster) { Rivals = [.. fields["rival"]], Absence = TimeSpan.FromSeconds(seconds) };
    }

    /// <summary>
    /// Writes the cluster ID on the first line, then each node ID on a line, and then lines of the form
    /// <c>name=value</c>. Version 1.0.0 reads those lines as node IDs that no server has.
    /// </summary>
    public string Format()
    {
        string[] lines =
        [
            Cluster.Key,
            .. Cluster.Peers.Order(StringComparer.Ordinal),
            $"acls={(Cluster.HasAcls ? 1 : 0)}",
            .. Cluster.Origin is { } origin ? [$"origin={origin}"] : Array.Empty<string>(),
            .. Rivals.Select(static it => $"rival={it}"),
            string.Create(CultureInfo.InvariantCulture, $"absence={(long)Absence.TotalSeconds}"),
        ];
        return string.Concat(lines.Select(static it => $"{it}\n"));
    }
}
