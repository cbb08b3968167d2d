namespace Praetor.Client;

public partial class HealthClient
{
    /// <summary>Lists the checks of the datacenter. <c>GET /v1/health/state/{state}</c>.</summary>
    public virtual Task<QueryResult<IReadOnlyList<CheckResult>>> ListChecksAsync(
        ListChecksOptions? options = null,
        CancellationToken cancellationToken = default
    ) =>
        Transport.ListAsync<CheckResult>(
            new ApiRequest(HttpMethod.Get, "health/state/", OptionRules.HealthListChecks.Check(options)).For(
                options?.Status?.ToString() ?? "any"
            ),
            cancellationToken
        );

    /// <summary>
    /// Yields the instances of a service, and then each change. The key of an instance is <c>NODE/ID</c> in lower case.
    /// <c>GET /v1/praetor/watch</c>.
    /// </summary>
    /// <inheritdoc cref="KeyValueClient.StreamChangesAsync" path="/remarks"/>
    public virtual IAsyncEnumerable<ChangeSet<ServiceEntry>> StreamChangesAsync(
        string service,
        StreamChangesOptions? options = null,
        CancellationToken cancellationToken = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(service);
        return ChangeStream<ServiceEntry>.FollowAsync(
            Transport,
            new ApiRequest(HttpMethod.Get, "praetor/watch", OptionRules.HealthStreamChanges.Check(options)).With(
                "service",
                service
            ),
            static it => it.ToInstanceChanges(),
            cancellationToken
        );
    }
}

public sealed partial class ListChecksOptions
{
    /// <summary>Selects the checks with this status. Null selects all checks.</summary>
    public CheckStatus? Status { get; set; }
}
