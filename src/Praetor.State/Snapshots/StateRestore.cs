using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.State.Observers;
using Praetor.State.Snapshots;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State;

/// <summary>
/// Builds a new state incrementally from a <c>state.bin</c> of Praetor or Consul. The current state stays in use until
/// <see cref="Commit"/> is called.
/// </summary>
/// <remarks>Reading may run concurrently with the apply loop. Only that loop may call <see cref="Commit"/>.</remarks>
public sealed class StateRestore
{
    private const string FromEnterprise =
        "Praetor cannot restore a snapshot of Consul Enterprise, so copy the data through the HTTP API instead. "
        + "The snapshot has a record";

    private readonly VersionedStore _versions;
    private readonly StoreTransaction _content;
    private readonly StoreObservers _observers;

    // Each restore needs its own instance, because this section keeps state while it reads.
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

    /// <summary>The number of records read so far.</summary>
    public long RecordCount { get; private set; }

    /// <summary>
    /// Reads all complete records, and returns the number of bytes consumed. The caller passes the remainder again with
    /// more data. A remainder at the end of the file is an incomplete record.
    /// </summary>
    /// <exception cref="WireFormatException">The snapshot is malformed, or has an unsupported record.</exception>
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
            && FindSection(bytes[position], position).PutFirst(_content, bytes[(position + 1)..]) is { } length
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

    private SnapshotSection FindSection(byte type, int position) =>
        (type == (byte)_catalog.Type ? _catalog : SnapshotSections.Find(type))
        ?? throw new WireFormatException(
            position,
            EnterpriseRecords.HasType(type)
                ? $"{FromEnterprise} of type {type}"
                : $"a snapshot record has type {type}, which does not exist"
        );
}
