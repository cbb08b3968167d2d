using Microsoft.Extensions.Logging;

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
internal sealed partial class ConnectionPools : HttpMessageHandler
{
    public static readonly HttpRequestOptionsKey<ConnectionPool> Key = new("Praetor.ConnectionPool");

    private const long TlsCheckMilliseconds = 1000;

    private readonly PraetorClientOptions _options;
    private volatile HttpMessageInvoker[] _pools;
    private HttpMessageInvoker[] _retired = [];
    private string? _tlsFingerprint;
    private long _nextTlsCheck = long.MaxValue;

    public ConnectionPools(PraetorClientOptions options)
    {
        _options = options;
        if (options.ResolveAddresses().Any(it => it.Scheme == "https"))
        {
            _tlsFingerprint = options.Tls.ReadFingerprint();
            _nextTlsCheck = 0;
        }

        _pools = CreatePools();
    }

    /// <summary>The number of different blocking queries that one process may keep open at one agent.</summary>
    public static int WaitingMax(int connectionLimit) => connectionLimit - (connectionLimit / 4);

    /// <summary>The pool of a request, unless the request is a blocking query.</summary>
    public static ConnectionPool Choose(ApiRequest request) =>
        request switch
        {
            { Download: not null } or { Upload: not null } => ConnectionPool.Waiting,
            { Options.IsRenewal: true } or { Route: "agent/check/update/" or "status/leader" } =>
                ConnectionPool.Renewals,
            _ => ConnectionPool.Requests,
        };

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        ReloadTls();
        var pool = request.Options.TryGetValue(Key, out var chosen) ? chosen : ConnectionPool.Waiting;
        try
        {
            return await _pools[(int)pool].SendAsync(request, cancellationToken).ConfigureAwait(false);
        }
        catch (OperationCanceledException late) when (late.InnerException is TimeoutException)
        {
            // This is ConnectTimeout. To a caller it would look like HttpClient.Timeout, which can end a sent request.
            throw new HttpRequestException(HttpRequestError.ConnectionError, "The attempt to connect timed out.");
        }
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            Array.ForEach([.. _pools, .. _retired], it => it.Dispose());
        }

        base.Dispose(disposing);
    }

    private HttpMessageInvoker[] CreatePools()
    {
        // Of 200 connections, renewals and other requests get 20 each, and blocking queries get 150.
        return [Create(int.MaxValue), Create(_options.ConnectionLimit / 10), Create(_options.ConnectionLimit / 10)];

        HttpMessageInvoker Create(int size) => new(_options.CreateHandler(Math.Max(size, 1)));
    }

    /// <summary>Replaces the pools if a file has changed, because a handler's TLS options are fixed.</summary>
    private void ReloadTls()
    {
        var due = Volatile.Read(ref _nextTlsCheck);
        if (Environment.TickCount64 < due || Interlocked.CompareExchange(ref _nextTlsCheck, long.MaxValue, due) != due)
        {
            return;
        }

        try
        {
            var fingerprint = _options.Tls.ReadFingerprint();
            if (fingerprint != _tlsFingerprint)
            {
                _tlsFingerprint = fingerprint;
                var renewed = CreatePools();

                // Requests may still wait in the current pools, whose idle connections close by themselves.
                Array.ForEach(_retired, it => it.Dispose());
                _retired = _pools;
                _pools = renewed;
            }
        }
        catch (ArgumentException failure)
        {
            // For example, the certificate has been replaced, but its key has not been replaced yet.
            LogTlsNotReloaded(_options.CreateLogger(), failure.Message);
        }
        finally
        {
            Volatile.Write(ref _nextTlsCheck, Environment.TickCount64 + TlsCheckMilliseconds);
        }
    }

    [LoggerMessage(4, LogLevel.Warning, "The client keeps its certificates until the files change again: {Error}")]
    private static partial void LogTlsNotReloaded(ILogger logger, string error);
}
