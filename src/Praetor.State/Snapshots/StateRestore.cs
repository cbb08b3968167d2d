using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.State.Observers;
using Praetor.State.Snapshots;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// Builds other content of the store from the bytes of a <c>state.bin</c>, ours or Consul's, in pieces as they arrive.
/// The present content stays in use until <see cref="Commit"/>, and if that is never called.
/// </summary>
/// <remarks>Building may go on beside the loop that applies; <see cref="Commit"/> is called by that loop.</remarks>
public sealed class StateRestore
{
    private const string FromEnterprise =
        "Praetor cannot restore a snapshot of Consul Enterprise, so copy the data through the HTTP API instead. "
        + "The snapshot has a record";

    private readonly VersionedStore _versions;
    private readonly StoreTransaction _content;
    private readonly StoreObservers _observers;

    // Its own, because that section remembers what it has read.
    private readonly CatalogSection _catalog = new();
    private bool _hasHeader;

    internal StateRestore(VersionedStore versions, StoreObservers observers)
    {
        _versions = versions;
        _observers = observers;
        _content = versions.BeginReplacement();
    }

    /// <summary>The index of the last entry in the snapshot; 0 before the header was read.</summary>
    public ulong LastIndex { get; private set; }

    /// <summary>The estimated memory of the records that were read so far.</summary>
    public long Bytes => _content.Bytes;

    /// <summary>How many records were taken in.</summary>
    public long RecordCount { get; private set; }

    /// <summary>
    /// Takes in all records that are complete, and returns how many bytes that were; the caller brings the rest again,
    /// with more behind it. Bytes that remain at the end of the file are an incomplete record.
    /// </summary>
    /// <exception cref="WireFormatException">The bytes are no snapshot, or a record's type does not exist.</exception>
    public int Read(ReadOnlySpan<byte> bytes)
    {
        var position = 0;
        if (!_hasHeader)
        {
            if (MsgPackLength.Measure(bytes) is not { } length)
            {
                return 0;
            }

            ReadHeader(bytes[..length]);
            _hasHeader = true;
            position = length;
        }

        while (
            position < bytes.Length
            && SectionOf(bytes[position], position).PutFirst(_content, bytes[(position + 1)..]) is { } length
        )
        {
            if (EnterpriseRecords.HasOtherTenant((MessageType)bytes[position], bytes.Slice(position + 1, length)))
            {
                throw new WireFormatException(
                    position,
                    $"{FromEnterprise} of a namespace or partition other than default"
                );
            }

            position += 1 + length;
            RecordCount++;
        }

        return position;
    }

    /// <summary>
    /// Replaces the store's content by what was read, wakes all watchers, and notifies the observers.
    /// </summary>
    /// <exception cref="WireFormatException">Not even a header was read.</exception>
    public void Commit()
    {
        if (!_hasHeader)
        {
            throw new WireFormatException(0, "a snapshot has no header");
        }

        OlderIndexes.Complete(_content);
        JoinInstances();
        _versions.Replace(_content);
        _observers.Replaced();
    }

    private void JoinInstances()
    {
        foreach (var node in Schema.Nodes.Prefix(_content, []))
        {
            Instances.JoinAll(_content, node.Name, node.PeerName);
        }

        foreach (var record in Schema.Services.Prefix(_content, []))
        {
            KindNames.Replace(_content, null, record.Service);
        }
    }

    private void ReadHeader(ReadOnlySpan<byte> header)
    {
        var reader = new MsgPackReader(header);
        for (var pairs = reader.EnterMap(); pairs > 0; pairs--)
        {
            if (reader.ReadString() == nameof(LastIndex))
            {
                LastIndex = reader.ReadUInt64();
            }
            else
            {
                reader.Skip();
            }
        }

        reader.Leave();
    }

    private SnapshotSection SectionOf(byte type, int position) =>
        (type == (byte)_catalog.Type ? _catalog : SnapshotSections.Find(type))
        ?? throw new WireFormatException(
            position,
            EnterpriseRecords.HasType(type)
                ? $"{FromEnterprise} of type {type}"
                : $"a snapshot record has type {type}, which does not exist"
        );
}
