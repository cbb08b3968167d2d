namespace Praetor.Client;

/// <summary>
/// The services, checks and state of one agent. These calls always go to the first address.
/// </summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public partial interface IAgentClient
{
    /// <summary>Lists the instances of this agent by ID. <c>GET /v1/agent/services</c>.</summary>
    Task<IReadOnlyDictionary<string, ServiceInstance>> ListServicesAsync(
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Reads an instance of this agent. The value of the result is null if the agent has no such instance. The index
    /// of the result is a hash of the instance, so it does not always increase. <c>GET /v1/agent/service/:id</c>.
    /// </summary>
    Task<QueryResult<ServiceInstance?>> GetServiceAsync(
        string serviceId,
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Registers an instance, or replaces the one with its ID. <c>PUT /v1/agent/service/register</c>.
    /// </summary>
    Task RegisterServiceAsync(
        ServiceRegistration service,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Removes an instance with its checks and its sidecar. <c>PUT /v1/agent/service/deregister/:id</c>.
    /// </summary>
    Task DeregisterServiceAsync(
        string serviceId,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Makes an instance critical for maintenance, or ends that. <c>PUT /v1/agent/service/maintenance/:id</c>.
    /// </summary>
    Task SetMaintenanceAsync(
        string serviceId,
        bool enable,
        string? reason = null,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Adds or replaces a check of an instance, or without one of the node. It needs a name, which is its ID by
    /// default. <c>PUT /v1/agent/check/register</c>.
    /// </summary>
    Task RegisterCheckAsync(
        CheckDefinition check,
        string? serviceId = null,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Removes a check, and leaves its instance. <c>PUT /v1/agent/check/deregister/:id</c>.</summary>
    Task DeregisterCheckAsync(
        string checkId,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Sets the result of a TTL check and starts its time again; fails if the agent does not know it.
    /// <c>PUT /v1/agent/check/update/:id</c>.
    /// </summary>
    Task UpdateCheckAsync(
        string checkId,
        CheckStatus status,
        string? output = null,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Yields each new log line of the agent until you stop the enumeration. The timeout applies only until the agent
    /// begins to respond. <c>GET /v1/agent/monitor</c>.
    /// </summary>
    /// <param name="level">The lowest level to include, such as <c>debug</c>. The default is <c>info</c>.</param>
    /// <param name="json">Whether each line is a JSON object.</param>
    IAsyncEnumerable<string> StreamLogsAsync(
        string? level = null,
        bool json = false,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Yields the agent's metrics at the end of each interval until you stop the enumeration. The timeout applies only
    /// until the agent begins to respond. <c>GET /v1/agent/metrics/stream</c>.
    /// </summary>
    IAsyncEnumerable<AgentMetrics> StreamMetricsAsync(
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
