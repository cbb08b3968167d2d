namespace Praetor.Client;

/// <summary>Instances of services with the results of their checks.</summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public partial interface IHealthClient
{
    /// <summary>
    /// Lists the instances of a service, whatever their health; with a tag only those that have it.
    /// <c>GET /v1/health/service/:service</c>.
    /// </summary>
    Task<QueryResult<IReadOnlyList<ServiceEntry>>> ListInstancesAsync(
        string service,
        string? tag = null,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Lists all checks of the datacenter, or those that <see cref="QueryOptions.Filter"/> selects.
    /// <c>GET /v1/health/state/any</c>.
    /// </summary>
    Task<QueryResult<IReadOnlyList<CheckResult>>> ListChecksAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
