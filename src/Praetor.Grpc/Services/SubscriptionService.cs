using Grpc.Core;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Serving;
using Praetor.Links;
using Praetor.Links.Readers;
using Praetor.Model.Diagnosis;
using Praetor.Model.Subscriptions;

namespace Praetor.Grpc.Services;

/// <summary>Sends the events of a subscription, until the caller or the source ends it.</summary>
internal sealed class SubscriptionService(ISubscriptions source, RecentReads? reads)
    : Protos.StateChangeSubscription.StateChangeSubscriptionBase,
        IGrpcService
{
    // What an agent reads of one message. After this status it subscribes again, and a snapshot has a message for each instance.
    // Less at a small server, whose budget would refuse the message only after it is made.
    private static readonly long BatchLengthMax = Math.Min(64 * 1024 * 1024, BudgetPool.MemoryBytes / 24);

    private static readonly Status TooLong = new(StatusCode.ResourceExhausted, "the changes of one write are too long");
    private static readonly WriteOptions Buffered = new(WriteFlags.BufferHint);

    public void AddTo(GrpcMethods methods)
    {
        methods.Accept(Protos.SubscribeRequest.Parser);
        Protos.StateChangeSubscription.BindService(methods, this);
    }

    public override async Task Subscribe(
        Protos.SubscribeRequest request,
        IServerStreamWriter<Protos.Event> responseStream,
        ServerCallContext context
    )
    {
        // What is there already is sent together: a snapshot has an event for each instance.
        responseStream.WriteOptions = Buffered;
        var body = context.GetHttpContext().Response.BodyWriter;
        var aborted = context.CancellationToken;
        var wanted = request.ToRecord();
        using var recorded = Record(wanted, context);
        await using var events = source.SubscribeAsync(wanted, aborted).GetAsyncEnumerator(aborted);
        while (true)
        {
            var next = events.MoveNextAsync();
            if (!next.IsCompleted)
            {
                // Must not throw: the events cannot be disposed while one is awaited. It ends when the call is aborted.
                await body.FlushAsync(CancellationToken.None);
            }

            if (!await next)
            {
                return;
            }

            if (events.Current is SubscriptionEnd end)
            {
                context.Status = end.Status.ToStatus();
                return;
            }

            var length = LengthOf(events.Current);
            if (length > BatchLengthMax)
            {
                context.Status = TooLong;
                return;
            }

            (body as ReplyWriter)?.Reserve(length);
            await responseStream.WriteAsync(events.Current.ToMessage(), aborted);
            if (body.UnflushedBytes >= ReplyWriter.SliceLength)
            {
                await body.FlushAsync(aborted);
            }
        }
    }

    private IDisposable? Record(SubscribeRequest request, ServerCallContext context) =>
        request.Topic is SubscriptionTopic.ServiceHealth or SubscriptionTopic.ServiceHealthConnect
            ? reads?.Hold(
                new(
                    ReadSubject.Service,
                    request.Key,
                    ReaderEntry.Agent,
                    context.GetHttpContext().Connection.RemoteIpAddress
                )
            )
            : null;

    /// <summary>Measured before the message is made: each instance repeats the checks of its node, so a short write can change gigabytes.</summary>
    private static long LengthOf(SubscriptionEvent it) =>
        it switch
        {
            InstancesChanged { Changes.Count: > 1 } batch => SumOf(
                batch.Changes.Select(static change => WireRecords.LengthOf(change.Instance))
            ),
            EntriesChanged batch => SumOf(
                batch.Changes.Select(static change => (long)change.Entry.Content.Encoded.Length)
            ),
            _ => 0,
        };

    /// <summary>Ends above the limit.</summary>
    private static long SumOf(IEnumerable<long> lengths)
    {
        var sum = 0L;
        foreach (var length in lengths)
        {
            if ((sum += length) > BatchLengthMax)
            {
                break;
            }
        }

        return sum;
    }
}
