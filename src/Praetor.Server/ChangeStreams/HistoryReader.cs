using Praetor.Acl.Authorizer;
using Praetor.Foundation.Bytes;
using Praetor.Model.ChangeStreams;

namespace Praetor.Server.ChangeStreams;

/// <summary>Builds the reply that follows a cursor, from a window that begins at the cursor. It never waits.</summary>
/// <param name="changeBytesMax">A larger change resets the stream.</param>
internal readonly struct HistoryReader<T>(
    HistoryWindow<T> window,
    ChangeStreamSubject<T> subject,
    Authorizer permissions,
    long changeBytesMax
)
    where T : class
{
    // A reply is closed when its records reach this size. That is about 400 small KV entries, and half of what an HTTP
    // response may hold without claiming memory.
    private const long ReplyBytes = 128 * 1024;

    private readonly ulong _scope = subject.ComputeScope(permissions);

    /// <param name="grantIndex">The result of <see cref="TokenAges.FindGrantIndex"/>.</param>
    public ChangeStreamReply Read(ChangeStreamCursor? cursor, ByteString stateAfter, ulong grantIndex)
    {
        if (cursor is null or { Scope: 0 })
        {
            return Reset(ResetReasons.Start);
        }

        if (cursor.Epoch != window.Epoch)
        {
            return Reset(ResetReasons.Restore);
        }

        if (cursor.Scope != _scope || cursor.Index < grantIndex)
        {
            return Reset(ResetReasons.Permissions);
        }

        if (cursor.Index < window.Floor)
        {
            return Reset(ResetReasons.History);
        }

        return stateAfter.IsEmpty ? ReadChanges() : ReadPage(cursor.Index, stateAfter, window.First);
    }

    private ChangeStreamReply Reset(string reason) =>
        ReadPage(window.Index, after: default, later: null) with
        {
            Reset = reason,
        };

    private ChangeStreamReply ReadChanges()
    {
        List<ChangeSet>? changes = null;
        var index = window.Index;
        var bytes = 0L;
        for (var entry = window.First; entry?.Index <= index; entry = entry.Next)
        {
            if (!TryGetChange(entry, out var change) || change?.Bytes > changeBytesMax)
            {
                return Reset(ResetReasons.History);
            }

            if (change is { Bytes: > 0 })
            {
                (changes ??= []).Add(change);
                bytes += change.Bytes;
                index = bytes < ReplyBytes ? index : entry.Index;
            }
        }

        return new()
        {
            Index = index,
            Epoch = window.Epoch,
            Scope = _scope,
            Changes = changes,
        };
    }

    /// <param name="change">Null if the log entry has not changed the subject.</param>
    /// <returns>False if the change is too large. For example, each instance repeats the checks of its node.</returns>
    private bool TryGetChange(HistoryEntry<T> entry, out ChangeSet? change)
    {
        change = null;
        using var writes = subject.Range.ListAfter(entry.Writes, after: default).GetEnumerator();
        if (!writes.MoveNext())
        {
            return true;
        }

        var audience = new ChangeAudience(permissions.RulesHash, writes.Current.Key, subject.Range.Prefix.Length);
        if (entry.Shared is { } shared && shared.Audience == audience)
        {
            change = shared.Change;
            return true;
        }

        List<T> written = [];
        List<T> deleted = [];
        var bytes = 0L;
        do
        {
            var (before, after) = writes.Current.Write;
            if (after is not null && subject.CanRead(permissions, after))
            {
                written.Add(after);
                if ((bytes += subject.Measure(after)) > changeBytesMax)
                {
                    return false;
                }
            }
            else if (before is not null && subject.CanRead(permissions, before))
            {
                deleted.Add(before);
            }
        } while (writes.MoveNext());

        change = subject.CreateSet(entry.Index, written, deleted);
        entry.Shared = new SharedChange(audience, change);
        return true;
    }

    /// <summary>
    /// Reads a page of the state as it was at an index. It reads the current records and undoes the later writes, so
    /// that no server has to keep an old state for a slow client, and any server can send the next page.
    /// </summary>
    /// <param name="later">The first entry after the index.</param>
    private ChangeStreamReply ReadPage(ulong index, ByteString after, HistoryEntry<T>? later)
    {
        var (page, last) = TakePage(subject.Range.ListAfter(window.View, after));
        if (FindReplaced(later, after, last) is { Count: > 0 } records)
        {
            page.ForEach(it => records.TryAdd(it.Key, it.Record));

            // Not null: the records that did not exist yet are skipped.
            (page, var cut) = TakePage(
                records.Where(static it => it.Value is not null).Select(static it => (it.Key, it.Value!))
            );
            last = cut.IsEmpty ? last : cut;
        }

        return new()
        {
            Index = index,
            Epoch = window.Epoch,
            Scope = _scope,
            State = subject.CreateSet(index, page.ConvertAll(static it => it.Record), deleted: []),
            StateAfter = last,
        };
    }

    /// <returns>The readable records, and the last key if the page is full. That key is readable too.</returns>
    private (List<(ByteString Key, T Record)> Page, ByteString Last) TakePage(
        IEnumerable<(ByteString Key, T Record)> records
    )
    {
        List<(ByteString, T)> page = [];
        var bytes = 0L;
        foreach (var (key, record) in records)
        {
            if (subject.CanRead(permissions, record))
            {
                page.Add((key, record));
                if ((bytes += subject.Measure(record)) >= ReplyBytes && !key.IsEmpty)
                {
                    return (page, key);
                }
            }
        }

        return (page, default);
    }

    /// <summary>Returns what each written key of a page held before its first write, which is null for a new key.</summary>
    private SortedDictionary<ByteString, T?> FindReplaced(HistoryEntry<T>? first, ByteString after, ByteString last)
    {
        SortedDictionary<ByteString, T?> replaced = [];
        for (var entry = first; entry?.Index <= window.Index; entry = entry.Next)
        {
            foreach (var (key, write) in subject.Range.ListAfter(entry.Writes, after))
            {
                if (!last.IsEmpty && key > last)
                {
                    break;
                }

                replaced.TryAdd(key, write.Before);
            }
        }

        return replaced;
    }
}
