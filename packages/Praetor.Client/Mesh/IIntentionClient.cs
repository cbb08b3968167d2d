namespace Praetor.Client;

/// <summary>Intentions: which service of the mesh may connect to which. The name <c>*</c> means any.</summary>
/// <remarks>Every call can fail with a <see cref="PraetorException"/>.</remarks>
public partial interface IIntentionClient
{
    /// <summary>Lists the intentions by precedence. <c>GET /v1/connect/intentions</c>.</summary>
    Task<QueryResult<IReadOnlyList<Intention>>> ListAsync(
        QueryOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>
    /// Creates or replaces an intention. <c>PUT /v1/connect/intentions/exact</c>, in Consul since 1.9.
    /// </summary>
    Task PutAsync(
        string source,
        string destination,
        bool allow,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Deletes an intention. <c>DELETE /v1/connect/intentions/exact</c>, in Consul since 1.9.</summary>
    Task DeleteAsync(
        string source,
        string destination,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );

    /// <summary>Whether a connection would be allowed. <c>GET /v1/connect/intentions/check</c>.</summary>
    Task<bool> IsAllowedAsync(
        string source,
        string destination,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
