using Praetor.RestClient;

namespace Praetor.Apply;

/// <summary>What one run has read from the cluster. It starts empty, which is what <c>apply -check</c> compares with.</summary>
internal sealed class ClusterState(StateDirectory directory, Problems problems)
{
    public StateDirectory Directory => directory;

    public Coverage Covers => directory.Manifest.Covers;

    public Problems Problems => problems;

    /// <summary>Whether the content of objects without a file is needed. Otherwise, their names are enough.</summary>
    public bool IsExport { get; init; }

    /// <summary>Whether no cluster was read, so that nothing is known about the objects outside of <c>covers</c>.</summary>
    public bool IsOffline { get; init; }

    /// <summary>The covered objects by their keys, and the other config entries, policies and roles.</summary>
    public Dictionary<string, ManagedObject> Objects { get; } = [];

    /// <summary>For the key of a pruned policy or role, the accessor IDs of the tokens that use it.</summary>
    public Dictionary<string, List<string>> Tokens { get; } = [];

    /// <summary>The kinds of config entries that the servers do not know.</summary>
    public HashSet<string> MissingKinds { get; } = [];

    /// <summary>Whether config entries are hidden or undecodable, so that only the servers can check the order.</summary>
    public bool LacksEntries { get; set; }

    /// <summary>The primary datacenter, if it is known to be another one than the directory's.</summary>
    public string? OtherPrimary { get; set; }

    public void Add(ManagedObject item) => Objects[item.Key] = item;

    /// <summary>The objects of a type that a file or <c>prune.txt</c> names.</summary>
    public IEnumerable<ManagedObject> ListNamed(ObjectType type) =>
        directory.Objects.Values.Concat(directory.Pruned.Values).Where(it => it.Type == type);

    /// <summary>The covered objects that have neither a file nor a line in <c>prune.txt</c>.</summary>
    public IEnumerable<ManagedObject> ListUnnamed() =>
        Objects
            .Values.Where(it =>
                !directory.Objects.ContainsKey(it.Key) && !directory.Pruned.ContainsKey(it.Key) && Covers.Includes(it)
            )
            .OrderBy(static it => it.Path, StringComparer.Ordinal);

    /// <summary>Reports that ACLs have removed objects from the list of this prefix.</summary>
    /// <exception cref="ApiException">The directory covers the whole list.</exception>
    public void ReportFiltered(ObjectType type, string prefix)
    {
        var list = new ManagedObject(type, prefix);
        if (Covers.Includes(list))
        {
            throw new ApiException(
                $"the token may not read all objects in {list.Path}. Use a token that may, or narrow \"covers\""
            );
        }

        problems.AddWarning(list.Path, "the token may not read all of these objects, so the comparison ignores some");
    }
}
