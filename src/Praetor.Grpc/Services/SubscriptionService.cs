using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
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
    // What an agent reads of one message. After this status it subscribes again, and a snapshot has a message for each
    // instance. Less at a small server, whose budget would refuse the message only after it is made.
    private static readonly long BatchLengthMax = Math.Min(64 * 1024 * 1024, MemoryShares.Ceilings.EventBatch.Bytes);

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
        var http = context.GetHttpContext();
        var wanted = request.ToRecord() with { Client = http.Connection.RemoteIpAddress };
        using var recorded = Record(wanted);
        using var claim = http.Features.GetRequiredFeature<QueueClient>().NewClaim(ReplyWriter.SliceLength);
        var flush = new EventFlush(http.Response.BodyWriter, claim);
        try
        {
            context.Status = await SendAsync(wanted, responseStream, flush, context.CancellationToken);
        }
        finally
        {
            // The events are freed by now, however long the caller takes.
            await flush.Pending;
        }
    }

    private async Task<Status> SendAsync(
        SubscribeRequest wanted,
        IServerStreamWriter<Protos.Event> messages,
        EventFlush flush,
        CancellationToken aborted
    )
    {
        await using var events = source.SubscribeAsync(wanted, aborted).GetAsyncEnumerator(aborted);
        while (true)
        {
            var next = events.MoveNextAsync();
            if (!next.IsCompleted)
            {
                // Not awaited here: the next event may come while the caller reads nothing, and must be counted then.
                flush.Begin(CancellationToken.None);
            }

            if (!await next)
            {
                return Status.DefaultSuccess;
            }

            if (events.Current is SubscriptionEnd end)
            {
                return end.Status.ToStatus();
            }

            var length = LengthOf(events.Current);
            if (length > BatchLengthMax)
            {
                return TooLong;
            }

            await flush.WaitAsync(events.Current);
            (flush.Body as ReplyWriter)?.Reserve(length);
            await messages.WriteAsync(events.Current.ToMessage(), aborted);
            if (flush.Body.UnflushedBytes >= ReplyWriter.SliceLength)
            {
                flush.Begin(aborted);
                await flush.WaitAsync(events.Current);
            }
        }
    }

    private IDisposable? Record(SubscribeRequest request) =>
        request.Topic is SubscriptionTopic.ServiceHealth or SubscriptionTopic.ServiceHealthConnect
            ? reads?.Hold(new(ReadSubject.Service, request.Key, ReaderEntry.Agent, request.Client))
            : null;

    /// <summary>
    /// Measured before the message is made: each instance repeats the checks of its node, so a short write can change
    /// gigabytes.
    /// </summary>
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
