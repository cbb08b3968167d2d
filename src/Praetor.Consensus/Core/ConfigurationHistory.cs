using Praetor.Foundation;

namespace Praetor.Consensus.Core;

/// <summary>
/// Keeps the configurations that a log truncation could bring back. The latest one takes effect even before it is
/// committed, because otherwise a term could have two leaders (Ongaro's thesis, 4.1).
/// </summary>
internal sealed class ConfigurationHistory
{
    private readonly List<(LogIndex Index, ServerConfiguration Configuration)> _entries = [];

    /// <param name="based">The snapshot's configuration, or the empty configuration at index zero.</param>
    /// <param name="entries">The configurations in the log, in ascending order.</param>
    public ConfigurationHistory(
        (LogIndex Index, ServerConfiguration Configuration) based,
        IEnumerable<(LogIndex Index, ServerConfiguration Configuration)> entries
    )
    {
        _entries.Add(based);
        _entries.AddRange(entries.Where(entry => entry.Index > based.Index));
    }

    public ServerConfiguration Latest => _entries[^1].Configuration;

    public LogIndex LatestIndex => _entries[^1].Index;

    /// <summary>
    /// Whether a server may start an election, because it is a voter in any configuration that may still apply. This
    /// includes a server whose demotion is uncommitted, which may have the only log that can win (thesis, 4.2.2).
    /// </summary>
    public bool MayLead(ServerId id)
    {
        foreach (var (_, configuration) in _entries)
        {
            if (configuration.IsVoter(id))
            {
                return true;
            }
        }

        return false;
    }

    public void Append(LogIndex index, ServerConfiguration configuration)
    {
        Invariant.Check(index > LatestIndex, "Configurations come in the order of the log.");
        _entries.Add((index, configuration));
    }

    /// <summary>Goes back to the configuration before an index.</summary>
    public void TruncateFrom(LogIndex index)
    {
        while (_entries.Count > 1 && _entries[^1].Index >= index)
        {
            _entries.RemoveAt(_entries.Count - 1);
        }

        Invariant.Check(LatestIndex < index || _entries.Count == 1, "A committed configuration is never truncated.");
    }

    /// <summary>Drops the configurations that a committed configuration has replaced.</summary>
    public void CommittedTo(LogIndex commit)
    {
        while (_entries.Count > 1 && _entries[1].Index <= commit)
        {
            _entries.RemoveAt(0);
        }
    }

    /// <summary>
    /// Drops all configurations, because a snapshot replaces the log. <see cref="Reset"/> must follow.
    /// </summary>
    public void Clear() => _entries.Clear();

    /// <summary>Starts again from a snapshot.</summary>
    public void Reset(SnapshotMark mark)
    {
        _entries.RemoveAll(entry => entry.Index <= mark.Index);
        _entries.Insert(0, (mark.ConfigurationIndex, mark.Configuration));
    }
}
