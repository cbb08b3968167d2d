using Praetor.Cli.Journal;
using Praetor.Cli.Running;

namespace Praetor.Cli.Kv;

/// <summary>The entries of the command table below <c>kv</c>.</summary>
internal static class KvCommands
{
    public static IEnumerable<CommandEntry> All(GroupEntry group) =>
        [
            group(
                "kv",
                "Reads and writes the key/value (KV) store",
                "Reads and writes entries in the key/value (KV) store."
            ),
            new("kv delete", "Deletes KV entries", () => new KvDeleteCommand()),
            new("kv diff", "Shows how a KV entry changed", () => new KvDiffCommand()),
            new("kv export", "Exports KV entries as JSON", () => new KvExportCommand()),
            new("kv get", "Reads KV entries", () => new KvGetCommand()),
            new("kv history", "Lists the changes of KV entries", () => new KvHistoryCommand()),
            new("kv import", "Imports KV entries from JSON", () => new KvImportCommand()),
            new("kv put", "Writes a KV entry", () => new KvPutCommand()),
            new("kv restore", "Restores an earlier value of a KV entry", () => new KvRestoreCommand()),
        ];
}
