using System.Collections.ObjectModel;

namespace Praetor.Client.Models;

/// <summary>An item of a change stream: the whole state, or everything that one write has changed.</summary>
/// <typeparam name="T">The type of a record.</typeparam>
public sealed class ChangeSet<T>
{
    /// <summary>
    /// Whether <see cref="Changed"/> is the whole state, which replaces all earlier records. A stream without a cursor
    /// begins with such an item, and sends another one whenever it cannot continue, for example after a restore.
    /// </summary>
    public bool IsReset { get; set; }

    /// <summary>The new and the changed records by their keys.</summary>
    public IReadOnlyDictionary<string, T> Changed { get; set; } = ReadOnlyDictionary<string, T>.Empty;

    /// <summary>The keys of the deleted records.</summary>
    public IReadOnlyList<string> Deleted { get; set; } = [];

    /// <summary>The Raft index of the state after this item.</summary>
    public ulong Index { get; set; }

    /// <summary>The position after this item, for <see cref="StreamChangesOptions.Cursor"/>.</summary>
    public string Cursor { get; set; } = "";

    /// <summary>
    /// Updates your copy of the state, one record at a time. A record that still exists is never missing from the copy,
    /// so other threads can read a concurrent dictionary meanwhile.
    /// </summary>
    public void ApplyTo(IDictionary<string, T> copy)
    {
        ArgumentNullException.ThrowIfNull(copy);
        var deleted = IsReset ? copy.Keys.Where(it => !Changed.ContainsKey(it)).ToList() : Deleted;
        foreach (var key in deleted)
        {
            copy.Remove(key);
        }

        foreach (var (key, value) in Changed)
        {
            copy[key] = value;
        }
    }
}
