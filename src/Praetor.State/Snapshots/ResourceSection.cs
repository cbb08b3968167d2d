using System.Buffers;
using Praetor.Foundation.Wire;
using Praetor.Model.Operations;
using Praetor.State.Store;
using Praetor.State.Tables;

namespace Praetor.State.Snapshots;

/// <summary>
/// The resources of Consul's experimental resource API. No record is lost, even if <see cref="Resource"/> misreads its
/// fields.
/// </summary>
internal sealed class ResourceSection() : SnapshotSection(MessageType.ResourceOperation)
{
    public override IEnumerable<ReadOnlyMemory<byte>> Encode(StoreView view, ArrayBufferWriter<byte> output)
    {
        var resources = Schema.Resources.Prefix(view, []);
        while (resources.MoveNext())
        {
            yield return Record(
                output,
                resources.Current,
                static (it, to) => new MsgPackWriter(to).WriteRaw(it.Encoded)
            );
        }
    }

    public override void Put(StoreTransaction content, ReadOnlySpan<byte> value)
    {
        var message = new MsgPackReader(value).ReadRaw();
        var resource = Resource.Parse(message);

        // A snapshot has each resource once, so two with one key differ in a field that the key lacks.
        var isKeyTaken = Schema.Resources.Find(content, resource.Key) is not null;
        Schema.Resources.Put(content, isKeyTaken ? Resource.Unknown(message) : resource);
    }
}
