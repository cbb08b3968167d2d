namespace Praetor.Renderer.Queries;

/// <summary>Selects the retry settings for a query.</summary>
internal enum ServerKind
{
    /// <summary>A local file, which is not tried again.</summary>
    None,
    Consul,
    Vault,
    Nomad,
}

/// <summary>The result of one request of a query.</summary>
/// <param name="Body">
/// The input for <see cref="Query.Decode"/>. Null if the request returned no new data, as with a renewal.
/// </param>
/// <param name="Index">What the next blocking query waits for. A query that is polled counts its requests here.</param>
/// <param name="Pause">The time before the next request.</param>
internal readonly record struct Reading(byte[]? Body, ulong Index, TimeSpan Pause = default)
{
    /// <summary>Says that ACLs have removed results, and which permission is needed; otherwise null.</summary>
    public string? Filtering { get; init; }

    /// <summary>Says why the query changes from the change stream to blocking queries; otherwise null.</summary>
    public string? StreamFailure { get; init; }
}

/// <summary>
/// A data dependency of a template. Each function call creates one, but only the first query with a given name runs. A
/// single task runs it, so it may keep state between requests.
/// </summary>
/// <param name="name">Identifies the query. It is logged, so it must not contain secrets.</param>
/// <param name="server">The server that receives the requests.</param>
internal abstract class Query(string name, ServerKind server)
{
    public string Name => name;

    public ServerKind Server => server;

    /// <summary>Whether deduplication lets one process run this query for all processes.</summary>
    public bool IsShared { get; init; }

    /// <summary>
    /// Whether null results are ignored. Templates then wait for the first value, and keep the last value.
    /// </summary>
    public bool NeedsValue { get; init; }

    /// <summary>Whether errors must not show the value.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Sends the next request, and says when the one after it is due.</summary>
    /// <param name="index">The index of the last reading. It is 0 initially and after a failure.</param>
    /// <exception cref="RestClient.ApiException">The request has failed.</exception>
    public abstract Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken);

    /// <summary>The value that templates get. It is built once for each response, and used by every pass.</summary>
    /// <exception cref="RestClient.ApiException">The body is not what the query expects.</exception>
    public abstract object? Decode(byte[] body);

    public override string ToString() => name;
}
