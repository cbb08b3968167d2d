using System.Diagnostics;
using System.Net;
using Praetor.Platform.Network;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Sources;

namespace Praetor.Proxy.Tracing;

/// <summary>
/// Exports the spans of a process's proxies until it is disposed. Each proxy has its own exporter, because an exporter
/// reports one service name. A process without a collector never creates this class.
/// </summary>
internal sealed class ProxyTracing(SpanCollector collector, ProxyServices services) : IDisposable
{
    // The time in which the last spans must reach the collector at exit, which may need a new connection.
    private static readonly TimeSpan FlushTimeMax = TimeSpan.FromSeconds(2);

    private readonly List<(ActivitySource Spans, SpanExport Export)> _exports = [];

    /// <summary>Returns the source for the spans of one proxy, or null if OpenTelemetry cannot start.</summary>
    public ActivitySource? Start(ProxySource proxy)
    {
        var log = new ProxyLog(proxy.Id, services.Logger, services.Time);
        var name = _exports.Count == 0 ? "praetor.proxy" : $"praetor.proxy.{_exports.Count + 1}";
        var resource = new Dictionary<string, string>
        {
            ["host.name"] = Dns.GetHostName(),
            ["service.instance.id"] = proxy.Id,
            ["service.name"] = proxy.Service,
        };
        try
        {
            var export = new SpanExport(
                collector,
                resource,
                meters: null,
                reason => log.Failed("tracing", $"spans did not reach the OpenTelemetry collector: {reason}"),
                new SpanExportOptions
                {
                    SourceName = name,
                    FlushTimeMax = FlushTimeMax,
                    ReadsResourceVariables = true,
                }
            );
            _exports.Add((new ActivitySource(name), export));
            return _exports[^1].Spans;
        }
        catch (Exception invalid) when (invalid is NotSupportedException or ArgumentException or FormatException)
        {
            // Such variables are often set for all programs of a host, and traffic matters more than its traces.
            log.Note($"the proxy creates no spans, because an OTEL_* variable is invalid: {invalid.Message}");
            return null;
        }
    }

    public void Dispose()
    {
        foreach (var (spans, export) in _exports)
        {
            export.Dispose();
            spans.Dispose();
        }
    }
}
