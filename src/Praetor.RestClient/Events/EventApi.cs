using Praetor.Model.Events;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Events;

/// <summary>Calls the endpoints for user events under <c>/v1/event</c>.</summary>
public sealed class EventApi
{
    private readonly ApiTransport _transport;

    internal EventApi(ApiTransport transport) => _transport = transport;

    /// <summary>
    /// The newest events that the agent received, oldest first. Their index changes with each event, but is not
    /// monotonic.
    /// </summary>
    /// <param name="name">Only events with this name; empty for all.</param>
    public async Task<ReadResult<IReadOnlyList<UserEvent>>> ListAsync(
        string name,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/event/list", options).WithAny("name", name);
        return (await _transport.SendAsync(request, cancellationToken)).List<UserEvent>();
    }

    /// <summary>Fires an event, and returns its ID.</summary>
    /// <param name="payload">The payload. Agents accept about 100 bytes.</param>
    /// <param name="reach">Which agents receive it.</param>
    public async Task<string> FireAsync(
        string name,
        byte[] payload,
        EventReach reach,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest
            .Put("/v1/event/fire/" + GoUrl.Segment(name), payload)
            .WithAny("node", reach.Node)
            .WithAny("service", reach.Service)
            .WithAny("tag", reach.Tag);
        return (await _transport.SendAsync(request, cancellationToken)).Read(body => JsonLists.Id(body)).Value;
    }
}

/// <summary>
/// Selects the agents that receive a user event. An agent must match every regular expression that is not empty.
/// </summary>
/// <param name="Node">Matches the name of the node.</param>
/// <param name="Service">Matches the name of a service on the node.</param>
/// <param name="Tag">Matches a tag of that service.</param>
public sealed record EventReach(string Node, string Service, string Tag);
