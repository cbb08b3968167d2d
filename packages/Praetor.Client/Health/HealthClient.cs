namespace Praetor.Client;

internal sealed partial class HealthClient(ApiTransport transport) : IHealthClient
{
    public Task<QueryResult<IReadOnlyList<ServiceEntry>>> ListInstancesAsync(
        string service,
        string? tag,
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "health/service/", options).For(service).With("tag", tag),
            ApiJson.Default.ServiceEntryArray,
            cancellationToken
        );

    public Task<QueryResult<IReadOnlyList<CheckResult>>> ListChecksAsync(
        QueryOptions? options,
        CancellationToken cancellationToken
    ) =>
        transport.ListAsync(
            new ApiRequest(HttpMethod.Get, "health/state/any", options),
            ApiJson.Default.CheckResultArray,
            cancellationToken
        );
}
