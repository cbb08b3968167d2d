using System.Text;
using Praetor.Cli.Running;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Wire;
using Praetor.Model.Journal;
using Praetor.Model.Kv;
using Praetor.Model.Transactions;

namespace Praetor.Cli.Journal;

/// <summary>Computes the transaction that returns the KV entries of a prefix to an earlier time. Pure.</summary>
internal static class PrefixChanges
{
    /// <summary>Returns one check-and-set operation for each key that differs, in the order of the keys.</summary>
    /// <param name="current">The KV entries, read before the events.</param>
    /// <param name="events">The prefix's events with their values, starting with the newest.</param>
    /// <param name="time">The events after this time are undone.</param>
    /// <exception cref="CommandException">A key cannot be restored.</exception>
    public static List<ApiKvTxnOp> Plan(
        IReadOnlyList<DirEntry> current,
        IReadOnlyList<JournalEvent> events,
        GoTime time
    )
    {
        // A leader's clock can go back, so the log's order decides which events follow the first one after the time.
        var first = events.LastOrDefault(it => it.Time > time)?.Index ?? ulong.MaxValue;
        var oldest = new SortedDictionary<ByteString, JournalEvent>();
        foreach (var it in events.Where(it => it.Index >= first && it.Action is not ("purged" or "purged-tree")))
        {
            oldest[it.Name] = it;
        }

        var present = current.ToLookup(static it => it.Key);
        return [.. oldest.Values.Select(it => Undo(it, present[it.Name].FirstOrDefault())).OfType<ApiKvTxnOp>()];
    }

    private static ApiKvTxnOp? Undo(JournalEvent change, DirEntry? present)
    {
        if (!change.HasValues && change.Action != "created")
        {
            throw Reject(
                change,
                "the history lacks its earlier value, which was purged, not kept, or recorded by another server"
            );
        }

        var former = change.Before;
        if (
            former is null
                ? present is null
                : present?.Flags == former.Flags && present.Value.AsSpan().SequenceEqual(former.Value)
        )
        {
            return null;
        }

        if (former is { Temporary: true } || present is { Session: not "" } or { ExpiresAt: not null })
        {
            throw Reject(change, "the key is locked or has an expiry, now or at that time");
        }

        // JSON has replaced the invalid bytes, so a transaction would name another key.
        if (change.Name.ToString().EnumerateRunes().Contains(Rune.ReplacementChar))
        {
            throw Reject(change, "the key is not valid UTF-8");
        }

        return new ApiKvTxnOp
        {
            Verb = former is null ? KvOp.DeleteCas : KvOp.Cas,
            Key = change.Name,
            Value = former?.Value is [] ? null : former?.Value,
            Flags = former?.Flags ?? 0,
            Index = present?.ModifyIndex ?? 0,
        };
    }

    private static CommandException Reject(JournalEvent change, string reason) =>
        new(
            $"Error! Cannot restore {Output.Columns.Printable(change.Name.ToString())}: {reason}. Nothing was changed. Restore a longer prefix without this key"
        );
}
