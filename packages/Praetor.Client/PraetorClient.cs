namespace Praetor.Client;

/// <summary>
/// The client to create once and share. With dependency injection, call <c>AddPraetorClient</c> instead.
/// </summary>
/// <remarks>All members are thread-safe. They are virtual, so that a test can replace them.</remarks>
public partial class PraetorClient : IDisposable
{
    /// <summary>
    /// The name of the <c>Meter</c>, of the <c>ActivitySource</c>, which has a span for each request, and of the
    /// <c>HttpClient</c> in its factory.
    /// </summary>
    public const string Name = "Praetor.Client";

    private readonly HttpClient? _owned;
    private readonly ApiTransport? _transport;

    /// <summary>Creates a client from Consul's environment variables. It does not contact the agent yet.</summary>
    /// <remarks>For a derived class, this constructor creates a mock, which never contacts an agent.</remarks>
    public PraetorClient()
    {
        if (GetType() == typeof(PraetorClient))
        {
            (_owned, _transport) = CreateTransport(new());
        }
    }

    /// <summary>Creates a client with connections of its own. It does not contact the agent yet.</summary>
    /// <exception cref="ArgumentException">An address, the timeout or a file for TLS is not valid.</exception>
    public PraetorClient(PraetorClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        (_owned, _transport) = CreateTransport(options);
    }

    internal PraetorClient(ApiTransport transport) => _transport = transport;

    /// <summary>Locks, semaphores and leader election.</summary>
    public virtual LockClient Locks => LazyInitializer.EnsureInitialized(ref field, () => new(this, Transport));

    private ApiTransport Transport => _transport ?? throw ApiTransport.CreateMockError();

    /// <summary>Returns the ACL token that a request would send now, or null if there is none.</summary>
    /// <exception cref="PraetorException">The token cannot be read, or the login failed.</exception>
    public virtual Task<string?> GetCurrentTokenAsync(CancellationToken cancellationToken = default) =>
        Transport.GetTokenAsync(cancellationToken);

    /// <summary>Applies all operations on keys, nodes, instances and checks, or none. <c>PUT /v1/txn</c>.</summary>
    /// <exception cref="ArgumentException">
    /// A <see cref="KeyValueOperation"/> has a condition that its verb does not check, or would delete all keys.
    /// </exception>
    /// <exception cref="PraetorConflictException">An operation failed, so nothing was changed.</exception>
    /// <exception cref="PraetorException">The call failed for another reason.</exception>
    public virtual Task<TransactionResult> TransactAsync(
        IEnumerable<TransactionOperation> operations,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) => Transaction.ApplyAsync(Transport, operations, options, cancellationToken);

    /// <summary>Closes the connections. Release locks and end watches first.</summary>
    public void Dispose()
    {
        Dispose(disposing: true);
        GC.SuppressFinalize(this);
    }

    /// <summary>Closes the connections if <paramref name="disposing"/> is true.</summary>
    protected virtual void Dispose(bool disposing)
    {
        if (disposing)
        {
            _owned?.Dispose();
        }
    }

    private static (HttpClient Http, ApiTransport Transport) CreateTransport(PraetorClientOptions options)
    {
        var http = new HttpClient(new ConnectionPools(options));
        ApiTransport.Configure(http);
        return (http, new(() => http, options) { Identity = options.Identity });
    }
}
