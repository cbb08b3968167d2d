using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Praetor.Client;

/// <summary>
/// The client to create once and share. With dependency injection, call <c>AddPraetorClient</c> instead.
/// </summary>
public sealed partial class PraetorClient : IPraetorClient, IDisposable
{
    /// <summary>
    /// The name of the <c>Meter</c>, of the <c>ActivitySource</c>, which has a span for each request, and of the
    /// <c>HttpClient</c> in its factory.
    /// </summary>
    public const string Name = "Praetor.Client";

    private readonly HttpClient? _owned;
    private readonly ApiTransport _transport;

    /// <summary>Creates a client with connections of its own. It does not contact the agent yet.</summary>
    /// <exception cref="ArgumentException">An address, the timeout or a file for TLS is not valid.</exception>
    public PraetorClient(PraetorClientOptions? options = null, ILogger<PraetorClient>? logger = null)
    {
        options ??= new();
        _owned = new HttpClient(new ConnectionPools(options));
        ApiTransport.Configure(_owned);
        _transport = new(() => _owned, options, logger ?? NullLogger<PraetorClient>.Instance)
        {
            Identity = options.Identity,
        };
    }

    internal PraetorClient(ApiTransport transport) => _transport = transport;

    internal TimeProvider Time => _transport.Time;

    /// <inheritdoc/>
    public IKeyValueClient KeyValue => field ??= new KeyValueClient(_transport);

    /// <inheritdoc/>
    public ICatalogClient Catalog => field ??= new CatalogClient(_transport);

    /// <inheritdoc/>
    public IHealthClient Health => field ??= new HealthClient(_transport);

    /// <inheritdoc/>
    public IAgentClient Agent => field ??= new AgentClient(_transport);

    /// <inheritdoc/>
    public ISessionClient Sessions => field ??= new SessionClient(_transport);

    /// <inheritdoc/>
    public IPreparedQueryClient PreparedQueries => field ??= new PreparedQueryClient(_transport);

    /// <inheritdoc/>
    public IConfigEntryClient ConfigEntries => field ??= new ConfigEntryClient(_transport);

    /// <inheritdoc/>
    public IIntentionClient Intentions => field ??= new IntentionClient(_transport);

    /// <inheritdoc/>
    public Task<TransactionResult> TransactAsync(
        IEnumerable<TransactionOperation> operations,
        RequestOptions? options = null,
        CancellationToken cancellationToken = default
    ) => Transaction.ApplyAsync(_transport, operations, options, cancellationToken);

    /// <summary>Closes the connections. Release locks and end watches first.</summary>
    public void Dispose() => _owned?.Dispose();
}
