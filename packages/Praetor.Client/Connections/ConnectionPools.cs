namespace Praetor.Client;

/// <summary>The pool of connections that a request uses.</summary>
internal enum ConnectionPool
{
    /// <summary>Requests that stay open: blocking queries and streams.</summary>
    Waiting,

    /// <summary>Requests that keep a session or a registration alive.</summary>
    Renewals,

    /// <summary>All other requests.</summary>
    Requests,
}

/// <summary>
/// Divides the connections that an agent accepts from one address among three pools. A renewal therefore finds an
/// open connection even if watches or a burst of requests have used up all the others.
/// </summary>
internal sealed class ConnectionPools : HttpMessageHandler
{
    public static readonly HttpRequestOptionsKey<ConnectionPool> Key = new("Praetor.ConnectionPool");

    private readonly HttpMessageInvoker[] _pools;

    public ConnectionPools(PraetorClientOptions options)
    {
        // Of 200 connections, renewals and other requests get 20 each, and blocking queries get 150.
        _pools = [Create(int.MaxValue), Create(options.ConnectionLimit / 10), Create(options.ConnectionLimit / 10)];

        HttpMessageInvoker Create(int size) => new(options.CreateHandler(Math.Max(size, 1)));
    }

    /// <summary>The number of different blocking queries that one process may keep open at one agent.</summary>
    public static int WaitingMax(int connectionLimit) => connectionLimit - (connectionLimit / 4);

    /// <summary>The pool of a request, unless the request is a blocking query.</summary>
    public static ConnectionPool Choose(ApiRequest request) =>
        request switch
        {
            { Download: not null } or { Upload: not null } => ConnectionPool.Waiting,
            { Options.IsRenewal: true } or { Route: "agent/check/update/" } => ConnectionPool.Renewals,
            _ => ConnectionPool.Requests,
        };

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var pool = request.Options.TryGetValue(Key, out var chosen) ? chosen : ConnectionPool.Waiting;
        return _pools[(int)pool].SendAsync(request, cancellationToken);
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            Array.ForEach(_pools, it => it.Dispose());
        }

        base.Dispose(disposing);
    }
}
