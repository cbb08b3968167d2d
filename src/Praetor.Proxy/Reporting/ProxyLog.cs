using System.Collections.Concurrent;
using System.Net;
using Microsoft.Extensions.Logging;
using Praetor.Foundation.Logging;

namespace Praetor.Proxy.Reporting;

/// <summary>
/// The log of one proxy. Messages that traffic can trigger are logged once in ten seconds for each cause. Thread-safe.
/// </summary>
/// <param name="proxy">The ID of the proxy, with which each line ends.</param>
internal sealed partial class ProxyLog(string proxy, ILogger logger, TimeProvider time)
{
    // Clients control part of the text of some causes. Each kind therefore has its own limit, so that it cannot crowd
    // out the other kinds.
    private const int CausesMax = 1024;
    private const int CausesOfKindMax = 20;
    private const int CauseLengthMax = 600;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    private readonly ConcurrentDictionary<string, RateLimitedLog> _byCause = [];
    private readonly ConcurrentDictionary<string, RateLimitedLog> _byKind = [];
    private readonly ConcurrentDictionary<string, bool> _noted = [];

    /// <summary>Logs rejected or failed traffic, subject to the rate limits.</summary>
    /// <param name="kind">One of a few constants.</param>
    public void Failed(string kind, string cause)
    {
        var printable = string.Concat(cause.Take(CauseLengthMax).Select(static it => char.IsControl(it) ? '?' : it));
        if (IsDue(kind, printable, out var suppressed))
        {
            LogFailed(logger, printable, suppressed + 1, proxy);
        }
    }

    public void CannotListen(EndPoint address, string reason) =>
        Failed("listen", $"cannot listen on {address}, will retry: {reason}");

    public void LostAccessLog(string reason) => Failed("access log", $"access log lines were dropped: {reason}");

    public void Ejected(string host, string cluster, TimeSpan duration) =>
        Failed(
            "ejected",
            $"{cluster} at {host} had too many consecutive failures, and gets no traffic for {duration.TotalSeconds:0.#} s"
        );

    /// <param name="field">The name of an Envoy message and of its field, such as <c>Tracing.provider</c>.</param>
    public void Ignored(string field)
    {
        var advice = field.Split('.') switch
        {
            ["Tracing", _] => " of envoy_listener_tracing_json. The proxy exports spans if its environment has "
                + "OTEL_EXPORTER_OTLP_ENDPOINT, and samples them as OTEL_TRACES_SAMPLER says",
            ["ExtAuthz", "failure_mode_allow"] => ", and denies traffic while the authorization service fails. To "
                + "get the same behavior from Envoy and remove this warning, set Required = true on the extension",
            _ => "",
        };
        Note($"the built-in proxy ignores the setting {field}{advice}");
    }

    /// <summary>Warns once about a limitation of the proxy.</summary>
    public void Note(string limitation)
    {
        if (_noted.Count < CausesMax && _noted.TryAdd(limitation, true))
        {
            LogNote(logger, limitation, proxy);
        }
    }

    public void Unexpected(Exception unexpected)
    {
        if (IsDue("bug", unexpected.Message, out _))
        {
            LogUnexpected(logger, proxy, unexpected);
        }
    }

    public void Rejected(string resource, string reason) => LogRejected(logger, resource, reason, proxy);

    public void Listening(EndPoint address) => LogListening(logger, address, proxy);

    public void SharesPort(EndPoint address) => LogSharesPort(logger, address, proxy);

    public void Configured(string source) => LogConfigured(logger, source, proxy);

    private bool IsDue(string kind, string cause, out long suppressed)
    {
        if (!_byCause.TryGetValue(cause, out var limit))
        {
            if (_byCause.Count >= CausesMax)
            {
                _byCause.Clear();
            }

            _byCause[cause] = limit = new RateLimitedLog(time, Interval);
        }

        return limit.IsDue(out suppressed)
            && _byKind.GetOrAdd(kind, _ => new RateLimitedLog(time, Interval, CausesOfKindMax)).IsDue(out _);
    }

    [LoggerMessage(LogLevel.Warning, "{Cause}: count={Count} proxy={Proxy}")]
    private static partial void LogFailed(ILogger logger, string cause, long count, string proxy);

    [LoggerMessage(LogLevel.Warning, "{Limitation}: proxy={Proxy}")]
    private static partial void LogNote(ILogger logger, string limitation, string proxy);

    [LoggerMessage(
        LogLevel.Error,
        "Unexpected exception for a connection or a resource; this is a bug, please report it: proxy={Proxy}"
    )]
    private static partial void LogUnexpected(ILogger logger, string proxy, Exception unexpected);

    [LoggerMessage(
        LogLevel.Error,
        "Rejected {Resource}, so its traffic now fails: {Reason}. Change the configuration, or run Envoy for this proxy: proxy={Proxy}"
    )]
    private static partial void LogRejected(ILogger logger, string resource, string reason, string proxy);

    [LoggerMessage(LogLevel.Information, "Listening: address={Address} proxy={Proxy}")]
    private static partial void LogListening(ILogger logger, EndPoint address, string proxy);

    [LoggerMessage(
        LogLevel.Warning,
        "Another process listens on {Address} with the same proxy ID, and receives some of the connections. "
            + "This is normal during a reload. Otherwise, stop the older process: proxy={Proxy}"
    )]
    private static partial void LogSharesPort(ILogger logger, EndPoint address, string proxy);

    [LoggerMessage(LogLevel.Information, "The configuration comes from {Source}: proxy={Proxy}")]
    private static partial void LogConfigured(ILogger logger, string source, string proxy);
}
