using Praetor.Cli.Journal;
using Praetor.Cli.Running;

namespace Praetor.Cli.Kv;

/// <summary>The entries of the command table below <c>kv</c>.</summary>
internal static class KvCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group("kv", "Reads and writes the key-value store", "Reads and writes keys and their values."),
            new("kv delete", "Removes entries", () => new KvDeleteCommand()),
            new("kv diff", "Shows a change of an entry", () => new KvDiffCommand()),
            new("kv export", "Shows entries as JSON", () => new KvExportCommand()),
            new("kv get", "Shows entries", () => new KvGetCommand()),
            new("kv history", "Lists the changes of entries", () => new KvHistoryCommand()),
            new("kv import", "Writes entries from JSON", () => new KvImportCommand()),
            new("kv put", "Writes an entry", () => new KvPutCommand()),
            new("kv restore", "Writes an earlier value again", () => new KvRestoreCommand()),
        ];
}
