using Praetor.Foundation.Wire;
using Praetor.Model.Catalog;

namespace Praetor.Model.ConfigEntries.Gateways;

/// <summary>
/// The msgpack of <see cref="BoundApiGateway.Services"/>: a map whose keys are <see cref="ServiceName"/> records, not
/// texts.
/// </summary>
internal static class BoundServicesCodec
{
    public static void Write(
        ref MsgPackWriter writer,
        IReadOnlyDictionary<string, IReadOnlyList<EntryReference>?>? services
    )
    {
        if (services is null)
        {
            writer.WriteNil();
            return;
        }

        writer.WriteMapHeader(services.Count);
        foreach (var (name, routes) in WireMap.From(services))
        {
            new ServiceName { Name = name }.WriteMsgPack(ref writer);
            MsgPackCollections.WriteList(ref writer, routes, static (ref to, route) => route.WriteMsgPack(ref to));
        }
    }

    public static IReadOnlyDictionary<string, IReadOnlyList<EntryReference>?>? Read(ref MsgPackReader reader)
    {
        if (reader.TryReadNil())
        {
            return null;
        }

        var services = new SortedList<string, IReadOnlyList<EntryReference>?>(StringComparer.Ordinal);
        for (var left = reader.EnterMap(); left > 0; left--)
        {
            var name = ServiceName.ReadMsgPack(ref reader).Name;
            services[name] = MsgPackCollections.ReadList(ref reader, EntryReference.ReadMsgPack);
        }

        reader.Leave();
        return services;
    }
}
