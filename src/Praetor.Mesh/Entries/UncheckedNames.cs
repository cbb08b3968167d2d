using System.Collections.Immutable;
using Praetor.Foundation.Text;
using Praetor.Model.ConfigEntries;

namespace Praetor.Mesh.Entries;

/// <summary>
/// The names of the config entries that have changed since all intentions last passed their checks. The next change needs to
/// check only the intentions whose discovery chains read one of these names, because the others would pass again. Pure.
/// </summary>
/// <remarks>
/// Null stands for "nothing is known", for example after a restart. The next change then checks all intentions. Servers can
/// differ in what they know, but not in the results of their checks.
/// </remarks>
public sealed class UncheckedNames
{
    // With more names, checking all intentions is as fast as following each name.
    private const int CountMax = 4096;

    private static readonly ImmutableSortedSet<string> None = ImmutableSortedSet.Create<string>(StringComparer.Ordinal);

    private UncheckedNames(ImmutableSortedSet<string> names) => Names = names;

    internal ImmutableSortedSet<string> Names { get; }

    /// <summary>Returns what is known after a change that has passed <see cref="EntryChecks"/>.</summary>
    /// <remarks>
    /// The changed name itself stays unchecked, because the checks can see another config entry than the one that is stored.
    /// </remarks>
    public static UncheckedNames? After(UncheckedNames? before, string kind, string name, bool isDeleted)
    {
        // Every chain reads these kinds, and a deletion from the log can spell a kind in any way.
        if (
            kind != NameCase.Lower(kind)
            || kind
                is ConfigEntryKinds.ProxyDefaults
                    or ConfigEntryKinds.SamenessGroup
                    or ConfigEntryKinds.ExportedServices
        )
        {
            return null;
        }

        var names = ChainChecks.ChecksAllIntentions(kind, isDeleted) ? None : before?.Names;
        return names?.Count < CountMax ? new(names.Add(name)) : null;
    }
}
