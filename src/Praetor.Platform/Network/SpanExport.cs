using System.Diagnostics.Metrics;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Diagnostics;

namespace Praetor.Platform.Network;

/// <summary>
/// Records <see cref="Spans"/> and sends them to a collector with OpenTelemetry's SDK, which has a thread for it, until
/// disposed. A request that fails is not repeated. One instance in a process.
/// </summary>
public sealed class SpanExport : IDisposable
{
    // Some 4 MiB. Further spans are dropped and counted.
    private const int SpansMax = 4096;

    // Traces are looked at while one debugs.
    private const int IntervalMilliseconds = 1000;

    // Enough to send the last spans to a collector that works. The SDK would delay the agent's stop by five seconds for
    // one that does not.
    private const int StopMillisecondsMax = 250;

    private readonly Meter _meter;
    private readonly MeterListener _drops;
    private readonly HttpClient _http;
    private readonly TracerProvider _provider;

    /// <param name="address">Where the collector takes traces, in protobuf over HTTP.</param>
    /// <param name="resource">What the spans are of: attributes by name.</param>
    /// <param name="meters">Where dropped spans are counted.</param>
    /// <param name="failed">Gets the reason of each request that fails, on the SDK's thread.</param>
    /// <exception cref="NotSupportedException">
    /// A variable <c>OTEL_DOTNET_...</c> asks for what the SDK cannot do.
    /// </exception>
    public SpanExport(
        Uri address,
        IReadOnlyDictionary<string, string> resource,
        IMeterFactory meters,
        Action<string> failed
    )
    {
        _meter = meters.Create("praetor.traces");
        _drops = CountDrops(
            _meter.CreateCounter<long>(
                "praetor.traces.dropped",
                "{span}",
                "Spans that were dropped because the OpenTelemetry collector is too slow or unreachable"
            )
        );
        // The timeout is that of OpenTelemetry's own client.
        _http = new HttpClient(new ReportingHandler(failed)) { Timeout = TimeSpan.FromSeconds(10) };
        var exporter = new OtlpTraceExporter(
            new OtlpExporterOptions
            {
                Endpoint = address,
                HttpClientFactory = () => _http,
                // The SDK would read these from variables, which metrics do not follow.
                Protocol = OtlpExportProtocol.HttpProtobuf,
                Compression = OtlpExportCompression.None,
                Headers = null,
            }
        );
        var attributes = resource.Select(static it => KeyValuePair.Create<string, object>(it.Key, it.Value));
        var builder = Sdk.CreateTracerProviderBuilder();
        _provider = (TraceRatioSampler.FromEnvironment() is { } sampler ? builder.SetSampler(sampler) : builder)
            .SetResourceBuilder(ResourceBuilder.CreateEmpty().AddAttributes(attributes))
            .AddSource(Spans.SourceName)
            .AddProcessor(new BatchActivityExportProcessor(exporter, SpansMax, IntervalMilliseconds))
            .Build();
    }

    public void Dispose()
    {
        _provider.Shutdown(StopMillisecondsMax);
        _provider.Dispose();
        _http.Dispose();
        _drops.Dispose();
        _meter.Dispose();
    }

    /// <summary>The SDK reports a full queue only in a metric of its own.</summary>
    private static MeterListener CountDrops(Counter<long> dropped)
    {
        var drops = new MeterListener
        {
            InstrumentPublished = static (instrument, listener) =>
            {
                if (instrument.Name == "otel.sdk.processor.span.processed")
                {
                    listener.EnableMeasurementEvents(instrument);
                }
            },
        };
        drops.SetMeasurementEventCallback<long>(
            (_, count, tags, _) =>
            {
                foreach (var tag in tags)
                {
                    if (tag is { Key: "error.type", Value: "queue_full" })
                    {
                        dropped.Add(count);
                    }
                }
            }
        );
        drops.Start();
        return drops;
    }

    /// <summary>
    /// The SDK reports a failed request only to an event source, which the agent's log does not read.
    /// </summary>
    private sealed class ReportingHandler(Action<string> failed) : DelegatingHandler(TlsClient.Default.Handler())
    {
        protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            try
            {
                var response = base.Send(request, cancellationToken);
                if (!response.IsSuccessStatusCode)
                {
                    failed($"POST {request.RequestUri}: status {(int)response.StatusCode}");
                }

                return response;
            }
            catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException)
            {
                failed(
                    cancellationToken.IsCancellationRequested
                        ? "the collector did not respond in time"
                        : $"POST {request.RequestUri}: {failure.Message}"
                );
                throw;
            }
        }
    }
}
