using Praetor.Model.Membership;
using Praetor.Model.Subscriptions;

namespace Praetor.ServerCalls;

/// <summary>Serves subscriptions from the state of this server, or forwards them to another datacenter.</summary>
public interface ISubscriptions
{
    /// <summary>
    /// Delivers events until the caller cancels, or until a <see cref="SubscriptionEnd"/>. It waits while there are no
    /// events.
    /// </summary>
    IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(SubscribeRequest request, CancellationToken cancellationToken);
}

/// <summary>Subscribes to events from other servers. The caller chooses the server.</summary>
public interface IRemoteSubscriptions
{
    /// <summary>
    /// Delivers the events of the server. If it cannot be reached or the connection breaks, the last event is a
    /// <see cref="SubscriptionEnd"/> with <see cref="CallCode.Unavailable"/>.
    /// </summary>
    IAsyncEnumerable<SubscriptionEvent> SubscribeAsync(
        ServerAddress server,
        SubscribeRequest request,
        CancellationToken cancellationToken
    );
}
