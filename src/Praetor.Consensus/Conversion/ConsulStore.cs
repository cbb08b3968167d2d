using System.Buffers.Binary;
using Praetor.Consensus.Core;
using Praetor.Consensus.Log;
using Praetor.Foundation.Storage;

namespace Praetor.Consensus.Conversion;

/// <summary>
/// Reads the term, the vote and the log of a stopped Consul server, from either store. Whatever is unknown causes an
/// <see cref="InvalidDataException"/>, because a wrong guess would make every server forget the same entries.
/// </summary>
/// <param name="disk">The data directory.</param>
/// <param name="file">Consul's <c>raft.db</c> or <c>wal-meta.db</c>.</param>
internal sealed class ConsulStore(IDisk disk, IDiskFile file)
{
    public const string WalMetaName = "wal-meta.db";

    // Consul stores its vote as an address, which may have passed to another server. No candidate has this ID, so the
    // server grants no further vote in the term.
    private static readonly ServerId UnknownCandidate = new("(the candidate that Consul voted for)");

    private readonly BoltFile _bolt = new(file);
    private readonly bool _isWal = file.Path.EndsWith(WalMetaName, StringComparison.Ordinal);

    public HardState ReadState()
    {
        var term = 0UL;
        var voteTerm = 0UL;
        foreach (var item in _bolt.ListBucket(_isWal ? "stable" : "conf"))
        {
            switch (item.Name)
            {
                case "CurrentTerm":
                    term = ReadTerm(item);
                    break;
                case "LastVoteTerm":
                    voteTerm = ReadTerm(item);
                    break;
                default:
                    file.Require(item.Name == "LastVoteCand", "a key is unknown", item.Offset);
                    break;
            }
        }

        return voteTerm <= term
            ? new HardState(new Term(term), term > 0 && voteTerm == term ? UnknownCandidate : null)
            : throw new InvalidDataException($"{file.Path} has a vote from term {voteTerm}, but is in term {term}");
    }

    /// <summary>Returns all entries after a snapshot, without a gap. The last entries may be uncommitted.</summary>
    public IEnumerable<LogEntry> ReadAfter(SnapshotMark snapshot)
    {
        var (index, term) = (snapshot.Index, snapshot.Term);
        foreach (var entry in _isWal ? ReadWal(index) : ReadBolt(index))
        {
            if (entry.Index != index.Next)
            {
                throw new InvalidDataException($"the log lacks entry {index.Next}, and no snapshot covers that entry");
            }

            if (entry.Term < term || entry.Term == default)
            {
                throw new InvalidDataException($"entry {entry.Index} has term {entry.Term}, but follows term {term}");
            }

            if (!Enum.IsDefined(entry.Type))
            {
                throw new InvalidDataException($"entry {entry.Index} has the unknown type {entry.Type}");
            }

            (index, term) = (entry.Index, entry.Term);
            yield return entry;
        }

        if (term > ReadState().Term)
        {
            throw new InvalidDataException($"entry {index} has term {term}, but {file.Path} is in an earlier term");
        }
    }

    private ulong ReadTerm(BoltFile.Item item)
    {
        file.Require(item.Length == sizeof(ulong), "a term has the wrong length", item.Offset);
        var bytes = _bolt.ReadValue(item);
        return _isWal ? BinaryPrimitives.ReadUInt64LittleEndian(bytes) : BinaryPrimitives.ReadUInt64BigEndian(bytes);
    }

    private IEnumerable<LogEntry> ReadWal(LogIndex snapshot) =>
        _bolt.ListBucket("wal-meta").ToList() is [{ Name: "m" } list]
            ? new WalLog(disk, file.Path[..file.Path.LastIndexOf('/')], _bolt.ReadValue(list)).ReadAfter(snapshot)
            : throw new InvalidDataException($"{file.Path} has no segment list in a known format");

    private IEnumerable<LogEntry> ReadBolt(LogIndex snapshot)
    {
        foreach (var item in _bolt.ListBucket("logs"))
        {
            file.Require(item.Key.Length == sizeof(ulong), "a key is not an index", item.Offset);
            var index = new LogIndex(BinaryPrimitives.ReadUInt64BigEndian(item.Key));
            if (index > snapshot)
            {
                var entry = StoredEntries.DecodeBolt(_bolt.ReadValue(item));
                file.Require(entry.Index == index, "an entry has the wrong index", item.Offset);
                yield return entry;
            }
        }
    }
}
