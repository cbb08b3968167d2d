using System.Buffers;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;
using Praetor.Model.Operations;
using Praetor.State.Catalog;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Snapshots;

/// <summary>
/// Stores the catalog as registrations. Each node is followed by its services and checks, and each record repeats the
/// node.
/// </summary>
internal sealed class CatalogSection() : SnapshotSection(MessageType.Register)
{
    // Registrations are nearly always shorter.
    private const int UsualLengthMax = 16 * 1024;

    // In longer records, the data that is repeated from the node or service is worth deduplicating.
    private const int ShortLengthMax = 2 * 1024;

    // Node metadata has no size limit, so its copies could fill the disk. After this many bytes, a large node's
    // remaining records omit the metadata.
    private const int NodeCopiesBytesMax = 4 * 1024 * 1024;

    // Deduplicates the service tags of large restored checks, which shared these lists before the snapshot.
    private readonly HashSet<IReadOnlyList<string>> _tags = new(
        EqualityComparer<IReadOnlyList<string>>.Create(
            static (left, right) => ContentEquality.Lists(left, right, static (a, b) => a == b),
            static tags => tags.Aggregate(0, HashCode.Combine)
        )
    );

    public override IEnumerable<ReadOnlyMemory<byte>> Encode(StoreView view, ArrayBufferWriter<byte> output) =>
        EncodeNodes(view, output, static node => node);

    /// <summary>Encodes each node in the form that the function returns, followed by its services and checks.</summary>
    public IEnumerable<ReadOnlyMemory<byte>> EncodeNodes(
        StoreView view,
        ArrayBufferWriter<byte> output,
        Func<Node, Node> change
    )
    {
        // Consul writes imported nodes before local nodes.
        foreach (var isPeered in (bool[])[true, false])
        {
            var nodes = Schema.Nodes.Prefix(view, isPeered ? [] : Keys.Create(""));
            while (nodes.MoveNext())
            {
                if (nodes.Current.PeerName.Length > 0 == isPeered)
                {
                    foreach (var record in EncodeNode(view, change(nodes.Current), output))
                    {
                        yield return record;
                    }
                }
            }
        }
    }

    public override void Put(StoreTransaction content, ReadOnlySpan<byte> value) =>
        Put(content, new RegistrationParts(value), value);

    /// <summary>
    /// Skips measuring the record if it is probably complete, because measuring takes half as long as decoding.
    /// </summary>
    public override int? PutFirst(StoreTransaction content, ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < UsualLengthMax)
        {
            return base.PutFirst(content, bytes);
        }

        try
        {
            var record = new RegistrationParts(bytes);
            Put(content, record, bytes[..record.Length]);
            return record.Length;
        }
        catch (WireFormatException) when (MsgPackLength.Measure(bytes) is null)
        {
            // The record is not malformed, but incomplete.
            return null;
        }
    }

    private void Put(StoreTransaction content, RegistrationParts record, ReadOnlySpan<byte> value)
    {
        var (peer, node) = (record.PeerName, record.Node);
        if (Schema.Nodes.Find(content, Keys.In(stackalloc byte[KeyWriter.StackSize], peer, node)) is null)
        {
            PutNode(content, WireRecords.Decode<RegisterRequest>(value));
        }

        if (record.Service is { } service)
        {
            Schema.Services.Put(
                content,
                new ServiceRecord(
                    node,
                    NameCase.Same(service.PeerName, peer) ? service : service with { PeerName = peer }
                )
            );
        }

        if (record.Check is { } single)
        {
            PutCheck(value.Length > ShortLengthMax ? WithSharedTags(single) : single);
        }

        foreach (var check in record.Checks ?? [])
        {
            PutCheck(check);
        }

        void PutCheck(HealthCheck check) =>
            Schema.Checks.Put(
                content,
                NameCase.Same(check.Node, node) && NameCase.Same(check.PeerName, peer)
                    ? check
                    : check with
                    {
                        Node = node,
                        PeerName = peer,
                    }
            );
    }

    private HealthCheck WithSharedTags(HealthCheck check)
    {
        if (check.ServiceTags is not { } tags)
        {
            return check;
        }

        if (!_tags.TryGetValue(tags, out var shared))
        {
            _tags.Add(shared = tags);
        }

        return check with
        {
            ServiceTags = shared,
        };
    }

    private static void PutNode(StoreTransaction content, RegisterRequest request)
    {
        if (
            request.ID.Length > 0
            && Schema.NodesById.Find(content, Keys.Create(request.PeerName, request.ID)) is { } other
        )
        {
            throw new WireFormatException(
                0,
                $"a snapshot has node ID {request.ID} for both {other.Name} and {request.Node}"
            );
        }

        Schema.Nodes.Put(content, RegisteredNode.From(request));
    }

    private IEnumerable<ReadOnlyMemory<byte>> EncodeNode(StoreView view, Node node, ArrayBufferWriter<byte> output)
    {
        var request = new RegisterRequest
        {
            ID = node.ID,
            Node = node.Name,
            Address = node.Address,
            Datacenter = node.Datacenter,
            TaggedAddresses = node.TaggedAddresses,
            NodeMeta = node.Meta,
            Locality = node.Locality,
            PeerName = node.PeerName,
            CreateIndex = node.CreateIndex,
            ModifyIndex = node.ModifyIndex,
        };
        var first = Record(output, request, WireRecords.Encode);
        var copiesLeft = first.Length > ShortLengthMax ? NodeCopiesBytesMax / first.Length : int.MaxValue;
        yield return first;
        var services = Schema.Services.Prefix(view, Keys.Create(node.PeerName, node.Name));
        while (services.MoveNext())
        {
            yield return Record(output, Next() with { Service = services.Current.Service }, WireRecords.Encode);
        }

        var checks = Schema.Checks.Prefix(view, Keys.Create(node.PeerName, node.Name));
        while (checks.MoveNext())
        {
            yield return Record(output, Next() with { Check = checks.Current }, WireRecords.Encode);
        }

        RegisterRequest Next() =>
            copiesLeft-- > 0
                ? request
                : request with
                {
                    SkipNodeUpdate = true,
                    Datacenter = "",
                    TaggedAddresses = null,
                    NodeMeta = null,
                    Locality = null,
                };
    }
}
