namespace Praetor.Client;

/// <summary>
/// The HTTP API of Praetor or Consul. All members are thread-safe. <see cref="WatchExtensions"/> adds watches.
/// </summary>
public partial interface IPraetorClient : ILockProvider
{
    /// <summary>Keys and transactions: <c>/v1/kv</c>, <c>/v1/txn</c>.</summary>
    IKeyValueClient KeyValue { get; }

    /// <summary>Nodes and names of services: <c>/v1/catalog</c>.</summary>
    ICatalogClient Catalog { get; }

    /// <summary>Instances and their checks: <c>/v1/health</c>.</summary>
    IHealthClient Health { get; }

    /// <summary>Registrations and heartbeats: <c>/v1/agent</c>.</summary>
    IAgentClient Agent { get; }

    /// <summary>The holders of locks: <c>/v1/session</c>.</summary>
    ISessionClient Sessions { get; }

    /// <summary>Stored searches for instances: <c>/v1/query</c>.</summary>
    IPreparedQueryClient PreparedQueries { get; }

    /// <summary>The configuration of the mesh: <c>/v1/config</c>.</summary>
    IConfigEntryClient ConfigEntries { get; }

    /// <summary>Who may connect to whom: <c>/v1/connect/intentions</c>.</summary>
    IIntentionClient Intentions { get; }

    /// <summary>Applies all operations on keys, nodes, instances and checks, or none. <c>PUT /v1/txn</c>.</summary>
    /// <exception cref="PraetorConflictException">An operation failed, so nothing was changed.</exception>
    /// <exception cref="PraetorException">The call failed for another reason.</exception>
    Task<TransactionResult> TransactAsync(
        IEnumerable<TransactionOperation> operations,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    );
}
