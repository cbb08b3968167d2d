namespace Praetor.Client;

/// <summary>
/// The services and checks of one agent. No other agent knows them, so these calls always go to the first address.
/// </summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public interface IAgentClient
{
    /// <summary>Lists the instances of this agent by ID. <c>GET /v1/agent/services</c>.</summary>
    Task<IReadOnlyDictionary<string, ServiceInstance>> ListServicesAsync(
        RequestOptions? options = null,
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
}
