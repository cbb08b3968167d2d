using Google.Protobuf;
using Praetor.Foundation;
using Praetor.Model.Catalog;
using Praetor.Model.Subscriptions;

namespace Praetor.Grpc.Messages;

/// <summary>Converts between the model's subscriptions and the messages of <c>subscribe.proto</c>.</summary>
internal static class SubscriptionMessages
{
    public static Protos.SubscribeRequest ToMessage(this SubscribeRequest request)
    {
        var message = new Protos.SubscribeRequest
        {
            Topic = (int)request.Topic,
            Token = request.Token,
            Index = request.Index,
            Datacenter = request.Datacenter,
        };
        if (request.IsWildcard)
        {
            message.WildcardSubject = true;
        }
        else
        {
            message.NamedSubject = new() { Key = request.Key, PeerName = request.PeerName };
        }

        return message;
    }

    public static SubscribeRequest ToRecord(this Protos.SubscribeRequest message) =>
        new()
        {
            Topic = (SubscriptionTopic)message.Topic,
            Key = message.NamedSubject?.Key ?? message.Key,
            PeerName = message.NamedSubject?.PeerName ?? message.PeerName,
            Token = message.Token,
            Index = message.Index,
            Datacenter = message.Datacenter,
            IsWildcard = message.WildcardSubject,
        };

    /// <summary>Does not accept the end of a subscription, which is sent as the call's status.</summary>
    public static Protos.Event ToMessage(this SubscriptionEvent it) =>
        it switch
        {
            SnapshotBegin => new() { NewSnapshotToFollow = true },
            SnapshotEnd end => new() { Index = end.Index, EndOfSnapshot = true },
            InstancesChanged { IsBatch: false } changed => ToEvent(changed.Index, changed.Changes[0]),
            InstancesChanged changed => new()
            {
                Index = changed.Index,
                EventBatch = new() { Events = { changed.Changes.Select(change => ToEvent(changed.Index, change)) } },
            },
            EntriesChanged changed => OneOrBatch(
                changed.Index,
                changed.Changes,
                static change =>
                    new()
                    {
                        ConfigEntry = new()
                        {
                            Op = ToOp(change.IsGone),
                            ConfigEntry = EntryMessage.GetBytes(change.Entry),
                        },
                    }
            ),
            NamesChanged changed => OneOrBatch(
                changed.Index,
                changed.Changes,
                static change =>
                    new()
                    {
                        Service = new()
                        {
                            Op = ToOp(change.IsGone),
                            Name = change.Name,
                            EnterpriseMeta = new(),
                        },
                    }
            ),
            UnreadEvent unread => Protos.Event.Parser.ParseFrom(unread.Message.Span),
            _ => throw new InvariantException($"{it.GetType().Name} is no message."),
        };

    /// <summary>Null if the event is of a kind that this version does not know.</summary>
    /// <exception cref="InvalidProtocolBufferException">
    /// The free-form configuration of a proxy is malformed.
    /// </exception>
    public static SubscriptionEvent? ToRecord(this Protos.Event message) =>
        message switch
        {
            { EndOfSnapshot: true } => new SnapshotEnd(message.Index),
            { NewSnapshotToFollow: true } => new SnapshotBegin(),
            { ServiceHealth: not null } => new InstancesChanged(message.Index, [ToChange(message)]),
            { ConfigEntry: not null }
            or { Service: not null }
            or { EventBatch.Events: [{ ServiceHealth: null }, ..] } => new UnreadEvent(message.ToByteArray()),
            { EventBatch: { } batch } => new InstancesChanged(message.Index, batch.Events.ToRecords(ToChange) ?? [])
            {
                IsBatch = true,
            },
            _ => null,
        };

    private static Protos.Event OneOrBatch<T>(ulong index, IReadOnlyList<T> changes, Func<T, Protos.Event> eventOf)
    {
        var events = changes.Select(eventOf).ToList();
        events.ForEach(it => it.Index = index);
        return events is [var only]
            ? only
            : new()
            {
                Index = index,
                EventBatch = new() { Events = { events } },
            };
    }

    private static Protos.CatalogOp ToOp(bool isGone) =>
        isGone ? Protos.CatalogOp.Deregister : Protos.CatalogOp.Register;

    private static Protos.Event ToEvent(ulong index, InstanceChange change) =>
        new()
        {
            Index = index,
            ServiceHealth = new()
            {
                Op = ToOp(change.IsGone),
                CheckServiceNode = (
                    change.IsGone ? DeregisteredInstance(change.Instance) : change.Instance
                ).ToMessage(),
            },
        };

    /// <summary>For a deregistered instance, Consul sends only the service and the node's name.</summary>
    private static CheckServiceNode DeregisteredInstance(CheckServiceNode instance) =>
        new()
        {
            Node = new Node { Name = instance.Node?.Name ?? "", PeerName = instance.Node?.PeerName ?? "" },
            Service = instance.Service,
        };

    private static InstanceChange ToChange(Protos.Event message) =>
        new(
            (message.ServiceHealth?.CheckServiceNode ?? new()).ToRecord(),
            IsGone: message.ServiceHealth?.Op == Protos.CatalogOp.Deregister
        );
}
