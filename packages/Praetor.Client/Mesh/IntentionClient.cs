namespace Praetor.Client;

internal sealed partial class IntentionClient(ApiTransport transport) : IIntentionClient
{
    public Task<QueryResult<IReadOnlyList<Intention>>> ListAsync(
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "connect/intentions", options),
            ApiJson.Default.IntentionArray,
            cancellationToken
        );

    public Task PutAsync(
        string source,
        string destination,
        bool allow,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Put, "connect/intentions/exact", options)
                .With("source", source)
                .With("destination", destination)
                .WithJson(
                    new() { ["SourceType"] = "consul", ["Action"] = allow ? "allow" : "deny" },
                    ApiJson.Default.JsonObject
                ),
            cancellationToken
        );

    public Task DeleteAsync(
        string source,
        string destination,
        RequestOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.SendAsync(
            new ApiRequest(HttpMethod.Delete, "connect/intentions/exact", options)
                .With("source", source)
                .With("destination", destination),
            cancellationToken
        );

    public async Task<bool> IsAllowedAsync(
        string source,
        string destination,
        RequestOptions? options,
        CancellationToken cancellationToken
    )
    {
        var request = new ApiRequest(HttpMethod.Get, "connect/intentions/check", options)
            .With("source", source)
            .With("destination", destination);
        return (
            await transport
                .ReadAsync(request, ApiJson.Default.IntentionVerdict, cancellationToken)
                .ConfigureAwait(false)
        ).Allowed;
    }
}
