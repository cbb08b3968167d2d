namespace Praetor.Client;

internal sealed partial class SessionClient(ApiTransport transport) : ISessionClient
{
    public Task<string> CreateAsync(
        SessionDefinition session,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.CreateAsync(
            new ApiRequest(HttpMethod.Put, "session/create", options).WithJson(
                session,
                ApiJson.Default.SessionDefinition
            ),
            cancellationToken
        );

    public async Task<bool> TryRenewAsync(string id, RequestOptions? options, CancellationToken cancellationToken)
    {
        try
        {
            await transport
                .SendAsync(new ApiRequest(HttpMethod.Put, "session/renew/", options).For(id), cancellationToken)
                .ConfigureAwait(false);
            return true;
        }
        catch (PraetorException gone) when (gone.StatusCode == System.Net.HttpStatusCode.NotFound)
        {
            return false;
        }
    }

    public Task DestroyAsync(string id, RequestOptions? options, CancellationToken cancellationToken) =>
        transport.SendAsync(new ApiRequest(HttpMethod.Put, "session/destroy/", options).For(id), cancellationToken);

    public Task<QueryResult<IReadOnlyList<SessionEntry>>> ListAsync(
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "session/list", options),
            ApiJson.Default.SessionEntryArray,
            cancellationToken
        );
}
