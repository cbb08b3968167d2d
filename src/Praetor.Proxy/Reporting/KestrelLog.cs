using Microsoft.Extensions.Logging;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// Extracts from Kestrel's log why Kestrel rejected a request or a connection, because no handler sees those errors.
/// All other entries are dropped.
/// </summary>
internal sealed class KestrelLog(ProxyLog log) : ILoggerFactory, ILogger
{
    public ILogger CreateLogger(string categoryName) =>
        categoryName.EndsWith(".BadRequests", StringComparison.Ordinal)
        || categoryName.EndsWith(".Http2", StringComparison.Ordinal)
            ? this
            : Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance;

    // Kestrel quotes the request, with its secrets, only if the level Information is on.
    public bool IsEnabled(LogLevel logLevel) => logLevel == LogLevel.Debug;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (
            // A client that leaves during its upload was not rejected.
            exception is { Message: not "Unexpected end of request content." }
            && eventId.Name is "ConnectionBadRequest" or "Http2ConnectionError" or "Http2StreamError"
        )
        {
            log.Failed("malformed", $"rejected an HTTP request from a client: {exception.Message}");
        }
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public void AddProvider(ILoggerProvider provider) { }

    public void Dispose() { }
}
