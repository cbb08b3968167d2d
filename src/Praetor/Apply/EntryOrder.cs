using Praetor.Apply.Types;
using Praetor.Foundation.Text;
using Praetor.Mesh.Entries;
using Praetor.Model.ConfigEntries;
using Praetor.Model.ConfigEntries.Gateways;

namespace Praetor.Apply;

/// <summary>
/// Finds an order in which the servers accept each change of a config entry. It tries the changes in memory, kind by
/// kind, and repeats the rejected ones until a round makes no progress. It never invents an intermediate state.
/// </summary>
internal sealed class EntryOrder(ClusterState state)
{
    private const string Advice =
        "no order of writes avoids this. If the final state is valid, reach it in two commits. For example, add a new "
        + "subset first and remove the old subset later, or remove a route while its protocol changes";

    private static readonly string[] Kinds =
    [
        ConfigEntryKinds.Mesh,
        ConfigEntryKinds.JwtProvider,
        ConfigEntryKinds.InlineCertificate,
        ConfigEntryKinds.FileSystemCertificate,
        ConfigEntryKinds.SamenessGroup,
        ConfigEntryKinds.ProxyDefaults,
        ConfigEntryKinds.ServiceDefaults,
        ConfigEntryKinds.ServiceIntentions,
        ConfigEntryKinds.ServiceResolver,
        ConfigEntryKinds.ServiceSplitter,
        ConfigEntryKinds.ServiceRouter,
        ConfigEntryKinds.IngressGateway,
        ConfigEntryKinds.TerminatingGateway,
        ConfigEntryKinds.ApiGateway,
        ConfigEntryKinds.HttpRoute,
        ConfigEntryKinds.TcpRoute,
        ConfigEntryKinds.ExportedServices,
    ];

    private readonly EntryIndex _entries = new();
    private bool _hasInvalidIntentions;

    // A union-find structure of the names that some config entry links, before or after the changes.
    private readonly Dictionary<string, string> _parents = new(NameCase.Comparer);

    /// <summary>Returns the stages, and adds an error for each change that has no place in them.</summary>
    public List<Stage> Arrange(IReadOnlyList<Change> changes)
    {
        var stages = new List<Stage>();
        if (changes.Count == 0)
        {
            return stages;
        }

        if (state.OtherPrimary is { } primary)
        {
            state.Problems.AddError(
                Manifest.FileName,
                $"config entries belong into a directory for the primary datacenter, {primary}"
            );
        }

        foreach (var entry in state.Objects.Values.Select(static it => it.Entry).OfType<ConfigEntry>())
        {
            _entries.Put(entry);
            Link(entry);
        }

        _hasInvalidIntentions = _entries.HasInvalidIntentions();
        foreach (var change in changes)
        {
            Link(ConfigType.GetEntry(change.Subject));
        }

        var pending = changes.OrderBy(Rank).Select(static it => (Change: it, Fault: "")).ToList();
        while (pending.Count > 0 && TryRound(pending, stages) is var rejected && rejected.Count < pending.Count)
        {
            pending = rejected;
        }

        // The last round has changed nothing, so its errors describe the state in which the run would stop.
        var stuck = TryRound(pending, stages);
        Report(stuck);
        stages.Add(Stage.Create([stuck.Select(static it => it.Change)]));
        return stages;
    }

    private static int Rank(Change change)
    {
        var rank = Array.IndexOf(Kinds, ConfigType.GetEntry(change.Subject).Kind);
        return change.IsDeletion ? (2 * Kinds.Length) - rank : rank;
    }

    /// <summary>Adds a stage for the accepted changes of each kind, and returns the rejected changes.</summary>
    private List<(Change Change, string Fault)> TryRound(
        List<(Change Change, string Fault)> pending,
        List<Stage> stages
    )
    {
        var accepted = new List<Change>();
        var rejected = new List<(Change, string)>();
        foreach (var (change, _) in pending)
        {
            if (_entries.TryChange(ConfigType.GetEntry(change.Subject), change.IsDeletion) is { } fault)
            {
                rejected.Add((change, fault));
            }
            else
            {
                accepted.Add(change);
            }
        }

        stages.AddRange(accepted.GroupBy(Rank).Select(kind => Stage.Create(kind.GroupBy(FindLane, NameCase.Comparer))));
        return rejected;
    }

    /// <summary>Changes of one kind are independent unless their services are linked.</summary>
    private string FindLane(Change change) =>
        ConfigType.GetEntry(change.Subject) is { Kind: not ConfigEntryKinds.SamenessGroup } entry
        && !state.LacksEntries
        && !_hasInvalidIntentions
            ? FindRoot(entry.Name)
            : "";

    private void Report(List<(Change Change, string Fault)> stuck)
    {
        // For example, two resolvers can fail over to each other's subsets. The real cluster may have them already.
        var needsTwoRuns =
            stuck.Exists(static it => it.Change.Stored is not null)
            || AreValidTogether([.. stuck.Select(static it => ConfigType.GetEntry(it.Change.Subject))]);
        var isCertain = state.IsOffline
            ? !needsTwoRuns && Kinds.All(kind => state.Covers.Includes(new(ObjectType.Config, $"{kind}/")))
            : !state.LacksEntries;
        foreach (var (change, fault) in stuck)
        {
            var text = $"cannot {change.Action} {change.Subject.Path}: {fault}";
            if (isCertain)
            {
                state.Problems.AddError(change.Subject.File, text);
            }
            else
            {
                state.Problems.AddWarning(
                    change.Subject.File,
                    $"unless other config entries allow it, the servers {text}"
                );
            }
        }

        if (stuck.Count > 0 && isCertain && needsTwoRuns)
        {
            state.Problems.AddError(ObjectType.Config.Directory, Advice);
        }
    }

    private bool AreValidTogether(List<ConfigEntry> created)
    {
        created.ForEach(_entries.Put);
        return created.TrueForAll(it => _entries.TryChange(it, isDeletion: false) is null);
    }

    private void Link(ConfigEntry entry)
    {
        var listeners = entry.Kind == ConfigEntryKinds.IngressGateway ? entry.As<IngressGateway>().Listeners : null;
        var listed = (listeners ?? []).SelectMany(static it => it.Services ?? []).Select(static it => it.Name);
        foreach (var service in RoutingEntries.ServicesNamedBy(entry).Concat(EntryLinks.ListKeys(entry)).Concat(listed))
        {
            var (own, other) = (FindRoot(entry.Name), FindRoot(service));
            if (!NameCase.Same(own, other))
            {
                _parents[own] = other;
            }
        }
    }

    private string FindRoot(string name)
    {
        while (_parents.TryGetValue(name, out var parent))
        {
            // Skipping a generation keeps the paths short.
            name = _parents[name] = _parents.GetValueOrDefault(parent, parent);
        }

        return name;
    }
}
