namespace Praetor.Renderer.Queries;

/// <summary>Whose retry settings a query has.</summary>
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
/// What <see cref="Query.Decode"/> reads; null if the request has brought no data, as a renewal does.
/// </param>
/// <param name="Index">What the next blocking query waits for. A query that is polled counts its requests here.</param>
/// <param name="Pause">The time before the next request.</param>
internal readonly record struct Reading(byte[]? Body, ulong Index, TimeSpan Pause = default)
{
    /// <summary>Says that ACLs have removed results, and which permission is needed; otherwise null.</summary>
    public string? Filtering { get; init; }
}

/// <summary>
/// Something that templates ask for. Each call of a function makes one; of those with equal names only the first is
/// followed, by one task, so it may keep state between its requests.
/// </summary>
/// <param name="name">Identifies it, also in the log; it holds no secret.</param>
/// <param name="server">The server that it asks.</param>
internal abstract class Query(string name, ServerKind server)
{
    public string Name => name;

    public ServerKind Server => server;

    /// <summary>Whether deduplication lets one process ask for all.</summary>
    public bool IsShared { get; init; }

    /// <summary>
    /// Whether a null value is no answer: the templates wait for the first value, and keep the last one.
    /// </summary>
    public bool NeedsValue { get; init; }

    /// <summary>Whether errors must not show the value.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Sends the next request, and says when the one after it is due.</summary>
    /// <param name="index">That of the last reading; 0 at first and after a failure.</param>
    /// <exception cref="RestClient.ApiException">The request has failed.</exception>
    public abstract Task<Reading> ReadAsync(Servers servers, ulong index, CancellationToken cancellationToken);

    /// <summary>The value that templates get. It is built once for each answer, and used by every pass.</summary>
    /// <exception cref="RestClient.ApiException">The body is not what the query expects.</exception>
    public abstract object? Decode(byte[] body);

    public override string ToString() => name;
}
