using Grpc.Core;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Foundation.Limits;
using Praetor.Foundation.Wire;
using Praetor.Grpc.Messages;
using Praetor.Grpc.Serving;
using Praetor.Model.Diagnosis;
using Praetor.Model.Subscriptions;
using Praetor.ServerCalls;
using Praetor.ServerCalls.Readers;

namespace Praetor.Grpc.Services;

/// <summary>Sends the events of a subscription, until the caller or the source ends it.</summary>
internal sealed class SubscriptionService(ISubscriptions source, RecentReads? reads)
    : Protos.StateChangeSubscription.StateChangeSubscriptionBase,
        IGrpcService
{
    // The largest message that an agent reads. A longer batch fails the subscription, and the agent resubscribes and
    // gets a snapshot with one message per instance. The limit is lower on a small server, whose memory budget would
    // reject the message only after it was built.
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
        // Events that are already available are sent together, because a snapshot has one event per instance.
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
            // The events have been released, so a slow client no longer keeps them in memory.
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
                // The flush is not awaited here. The next event may arrive while the client is not reading, and must
                // then be charged to the budget.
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

            var length = EstimateLength(events.Current);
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
    /// Estimates the length before the message is built. Each instance repeats its node's checks, so a small write can
    /// produce gigabytes.
    /// </summary>
    private static long EstimateLength(SubscriptionEvent it) =>
        it switch
        {
            InstancesChanged { Changes.Count: > 1 } batch => SumUpToLimit(
                batch.Changes.Select(static change => WireRecords.GetLength(change.Instance))
            ),
            EntriesChanged batch => SumUpToLimit(
                batch.Changes.Select(static change => (long)change.Entry.Content.Encoded.Length)
            ),
            _ => 0,
        };

    /// <summary>Stops adding as soon as the sum exceeds the limit.</summary>
    private static long SumUpToLimit(IEnumerable<long> lengths)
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
