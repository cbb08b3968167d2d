using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Praetor.Acl.Authorizer;
using Praetor.Acl.Tokens;
using Praetor.Model.Catalog;
using Praetor.Model.Rpc;
using Praetor.Model.Subscriptions;
using Praetor.Server.Requests;
using Praetor.ServerCalls;
using Praetor.State;

namespace Praetor.Server.Subscriptions;

/// <summary>
/// Serves subscriptions to service health, and delegates the other topics. As with stale reads, every server uses its
/// own state, so that client agents spread over the servers.
/// </summary>
internal sealed partial class ServiceSubscriptions(
    ServiceFeeds feeds,
    ListSubscriptions lists,
    TokenResolver tokens,
    StateStore store,
    StateWait state,
    RequestForwarding forwarding,
    IRemoteSubscriptions remote,
    ServerSettings settings,
    TimeProvider time,
    ILogger<ServiceSubscriptions> logger,
    CancellationToken stopping
) : ISubscriptions
{
    public static readonly CallStatus ShuttingDown = new(
        CallCode.Unknown,
        "subscription closed by server, server is shutting down"
    );

    private static readonly CallStatus NoAddresses = new(
        CallCode.Unavailable,
        "resolver error: resolver produced no addresses"
    );

    public IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(
        SubscribeRequest request,
        CancellationToken cancellationToken
    )
    {
        if (settings.IsOtherDatacenter(request.Datacenter))
        {
            request = store.View().RemoveLocalTokens(request);
            return forwarding.ServerForSubscription(request.Datacenter) is var (server, faultOfServer)
                ? remote.SubscribeWhileCurrentAsync(server, request, faultOfServer, time, cancellationToken)
                : EndAsync(NoAddresses);
        }

        return SubscriptionRules.Validate(request) is { } fault
            ? EndAsync(fault)
            : ServeAsync(request, cancellationToken);
    }

    private async IAsyncEnumerable<SubscriptionEvent> ServeAsync(
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        if (!await state.HasStateAsync(cancellationToken))
        {
            yield return new SubscriptionEnd(new CallStatus(CallCode.Unavailable, WellKnownErrors.NoLeader));
            yield break;
        }

        if (request.Topic is not (SubscriptionTopic.ServiceHealth or SubscriptionTopic.ServiceHealthConnect))
        {
            await foreach (var it in lists.FollowAsync(request, cancellationToken))
            {
                yield return it;
            }

            yield break;
        }

        var subject = new FeedSubject(
            request.Topic == SubscriptionTopic.ServiceHealthConnect,
            new ServiceKey(request.Key, request.PeerName)
        );
        var cursor = feeds.Enter(subject);
        try
        {
            await foreach (var it in FollowAsync(cursor, request, cancellationToken))
            {
                yield return it;
            }
        }
        finally
        {
            feeds.Leave(cursor);
        }
    }

    private async IAsyncEnumerable<SubscriptionEvent> FollowAsync(
        FeedCursor cursor,
        SubscribeRequest request,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        if (
            !(await tokens.ResolveAsync(request.Token, cancellationToken)).TryGet(
                out var permissions,
                out var rejection
            )
        )
        {
            yield return new SubscriptionEnd(new CallStatus(CallCode.Unknown, rejection.Text));
            yield break;
        }

        var (index, version, continues) = Begin(cursor, request);
        LogSubscribed(logger, request.Topic, request.Key, request.Index, continues);
        if (!continues)
        {
            if (request.Index > 0)
            {
                yield return new SnapshotBegin();
            }

            while (cursor.TakeInstance() is { } instance)
            {
                if (permissions.CanRead(instance))
                {
                    yield return new InstancesChanged(index, [new InstanceChange(instance, IsGone: false)]);
                }
            }

            // Do not mark the snapshot as complete for a dropped subscriber, which has missed some instances.
            if (cursor.Position is not null)
            {
                yield return new SnapshotEnd(index);
            }
        }

        using var watch = tokens.Watch(request.Token, permissions);
        while (true)
        {
            // Do not declare this variable in the loop's condition. It would keep the previous event in memory during
            // the wait.
            var next = await NextAsync(cursor, version, permissions, watch, cancellationToken);
            if (next is null || !await tokens.StillHasAsync(request.Token, permissions, cancellationToken))
            {
                break;
            }

            if (next.Changes.Count > 0)
            {
                yield return next;
            }
        }

        yield return new SubscriptionEnd(stopping.IsCancellationRequested ? ShuttingDown : CallStatus.MustReset);
    }

    /// <summary>
    /// Positions the cursor for a new subscription. A subscriber that already has the newest entry resumes without a
    /// snapshot.
    /// </summary>
    private (ulong Index, StateVersion Version, bool Continues) Begin(FeedCursor cursor, SubscribeRequest request)
    {
        var newest = cursor.Feed.Newest;
        if (request.Index > 0 && request.Index == newest.Index)
        {
            cursor.TryMoveTo(newest);
            return (newest.Index, newest.Version, true);
        }

        var snapshot = feeds.TakeSnapshot(cursor.Feed);
        cursor.MoveTo(snapshot);
        return (snapshot.Index, snapshot.Version, false);
    }

    /// <summary>
    /// Advances the cursor, and returns only the new changes that the subscriber may read, so that a stalled subscriber
    /// keeps no other changes in memory. Returns null if the subscriber is too far behind, the state was replaced, this
    /// server is stopping or the token has changed.
    /// </summary>
    private async ValueTask<InstancesChanged?> NextAsync(
        FeedCursor cursor,
        StateVersion known,
        Authorizer permissions,
        TokenWatch watch,
        CancellationToken cancellationToken
    ) =>
        cursor.Position is { } position
        && await AfterAsync(position, watch, cancellationToken) is { } next
        && cursor.TryMoveTo(next)
        && position.NextChanges is { Count: > 0 } changes
            ? new InstancesChanged(next.Index, known.Includes(next.Version) ? [] : Readable(changes, permissions))
            {
                IsBatch = changes.Count > 1,
            }
            : null;

    private async ValueTask<FeedEntry?> AfterAsync(
        FeedEntry position,
        TokenWatch watch,
        CancellationToken cancellationToken
    )
    {
        if (position.Next.IsCompleted)
        {
            return await position.Next;
        }

        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping, watch.Changed, cancellationToken);
        try
        {
            return await position.Next.WaitAsync(ended.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return null;
        }
    }

    private static IReadOnlyList<InstanceChange> Readable(
        IReadOnlyList<InstanceChange> changes,
        Authorizer permissions
    ) => permissions.Readable(changes, static (it, change) => it.CanRead(change.Instance));

    private static async IAsyncEnumerable<SubscriptionEvent> EndAsync(CallStatus status)
    {
        await Task.CompletedTask;
        yield return new SubscriptionEnd(status);
    }

    [LoggerMessage(LogLevel.Debug, "Subscription: topic={Topic} key={Key} index={Index} continues={Continues}")]
    private static partial void LogSubscribed(
        ILogger logger,
        SubscriptionTopic topic,
        string key,
        ulong index,
        bool continues
    );
}
