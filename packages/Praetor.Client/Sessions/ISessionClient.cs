namespace Praetor.Client;

/// <summary>Sessions, which hold locks. <see cref="ILockProvider"/> creates and renews its own.</summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public partial interface ISessionClient
{
    /// <summary>
    /// Creates a session on the node of the agent, and returns its ID. <c>PUT /v1/session/create</c>.
    /// </summary>
    Task<string> CreateAsync(
        SessionDefinition session,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Starts the TTL again; false if the session has ended. <c>PUT /v1/session/renew/:id</c>.</summary>
    Task<bool> TryRenewAsync(string id, RequestOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>Ends a session, which releases or deletes its keys. <c>PUT /v1/session/destroy/:id</c>.</summary>
    Task DestroyAsync(string id, RequestOptions? options = null, CancellationToken cancellationToken = default);

    /// <summary>Lists the sessions of the datacenter. <c>GET /v1/session/list</c>.</summary>
    Task<QueryResult<IReadOnlyList<SessionEntry>>> ListAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
