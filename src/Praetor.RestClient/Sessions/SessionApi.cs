using System.Net;
using Praetor.Model.Sessions;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Sessions;

/// <summary>Calls the endpoints for sessions under <c>/v1/session</c>.</summary>
public sealed class SessionApi
{
    private readonly ApiTransport _transport;

    internal SessionApi(ApiTransport transport) => _transport = transport;

    /// <summary>Creates a session, and returns its ID.</summary>
    public async Task<string> CreateAsync(SessionDefinition definition, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/session/create", definition.Encode());
        var response = await _transport.SendAsync(request, cancellationToken);
        return response.Read(body => JsonLists.Id(body)).Value;
    }

    /// <summary>Destroys a session if it exists.</summary>
    public async Task DestroyAsync(string id, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/session/destroy/" + GoUrl.Segment(id));
        (await _transport.SendAsync(request, cancellationToken)).RequireOk();
    }

    /// <summary>Renews a session's TTL. Returns false if the session no longer exists.</summary>
    public async Task<bool> RenewAsync(string id, CancellationToken cancellationToken)
    {
        var request = ApiRequest.Put("/v1/session/renew/" + GoUrl.Segment(id));
        var response = await _transport.SendAsync(request, cancellationToken);
        if (response.Status == HttpStatusCode.NotFound)
        {
            return false;
        }

        response.RequireOk();
        return true;
    }

    /// <summary>A session; null when there is none.</summary>
    public async Task<ReadResult<Session?>> GetAsync(
        string id,
        ReadOptions options,
        CancellationToken cancellationToken
    )
    {
        var request = ApiRequest.Get("/v1/session/info/" + GoUrl.Segment(id), options);
        var response = (await _transport.SendAsync(request, cancellationToken)).List<Session>();
        return new ReadResult<Session?>(response.Value is [var session, ..] ? session : null, response.Index);
    }

    public async Task<ReadResult<IReadOnlyList<Session>>> ListAsync(
        ReadOptions options,
        CancellationToken cancellationToken
    ) => (await _transport.SendAsync(ApiRequest.Get("/v1/session/list", options), cancellationToken)).List<Session>();
}
