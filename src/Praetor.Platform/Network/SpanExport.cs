using System.Diagnostics.Metrics;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Diagnostics;
using Praetor.Foundation.Text;

namespace Praetor.Platform.Network;

/// <summary>The settings in which the users of <see cref="SpanExport"/> differ. The defaults are an agent's.</summary>
public sealed record SpanExportOptions
{
    /// <summary>The name of the source whose spans are exported.</summary>
    public string SourceName { get; init; } = Spans.SourceName;

    /// <summary>
    /// How long disposal waits for the last spans to be sent. The SDK would delay the exit by five seconds if the
    /// collector does not respond.
    /// </summary>
    public TimeSpan FlushTimeMax { get; init; } = TimeSpan.FromMilliseconds(250);

    /// <summary>Whether <c>OTEL_SERVICE_NAME</c> and <c>OTEL_RESOURCE_ATTRIBUTES</c> override the resource.</summary>
    public bool ReadsResourceVariables { get; init; }
}

/// <summary>
/// Records the spans of one source and sends them to a collector with OpenTelemetry's SDK, which has a thread for it,
/// until disposed. A request that fails is not repeated.
/// </summary>
public sealed class SpanExport : IDisposable
{
    // Some 4 MiB. Further spans are dropped and counted.
    private const int SpansMax = 4096;

    // The interval is short, because users watch traces while they debug.
    private const int IntervalMilliseconds = 1000;

    private readonly TimeSpan _flushTimeMax;
    private readonly Meter? _meter;
    private readonly MeterListener _drops;
    private readonly HttpClient _http;
    private readonly TracerProvider _provider;

    /// <param name="resource">The resource attributes that describe the source of the spans.</param>
    /// <param name="meters">Where dropped spans are counted; null to report them as a failure.</param>
    /// <param name="failed">Gets the reason of each request that fails, on the SDK's thread.</param>
    /// <exception cref="NotSupportedException">
    /// A variable <c>OTEL_DOTNET_...</c> asks for what the SDK cannot do.
    /// </exception>
    public SpanExport(
        SpanCollector collector,
        IReadOnlyDictionary<string, string> resource,
        IMeterFactory? meters,
        Action<string> failed,
        SpanExportOptions? options = null
    )
    {
        options ??= new();
        _flushTimeMax = options.FlushTimeMax;
        _meter = meters?.Create("praetor.traces");
        var dropped = _meter?.CreateCounter<long>(
            "praetor.traces.dropped",
            "{span}",
            "Spans that were dropped because the OpenTelemetry collector is too slow or unreachable"
        );
        _drops = CountDrops(dropped is null ? _ => failed("the queue of unsent spans is full") : dropped.Add);

        // The timeout is that of OpenTelemetry's own client.
        _http = new HttpClient(new ReportingHandler(reason => failed(UrlSecrets.Remove(reason))))
        {
            Timeout = TimeSpan.FromSeconds(10),
        };
        var exporter = new OtlpTraceExporter(
            new OtlpExporterOptions
            {
                Endpoint = collector.UsesGrpc ? new Uri(collector.Address, "/") : collector.Address,
                HttpClientFactory = () => _http,
                // The SDK would otherwise read these from environment variables, which the export of metrics ignores.
                Protocol = collector.UsesGrpc ? OtlpExportProtocol.Grpc : OtlpExportProtocol.HttpProtobuf,
                Compression = OtlpExportCompression.None,
                Headers = collector.Headers,
            }
        );
        var attributes = resource.Select(static it => KeyValuePair.Create<string, object>(it.Key, it.Value));
        var described = ResourceBuilder.CreateEmpty().AddAttributes(attributes);
        var builder = Sdk.CreateTracerProviderBuilder();
        _provider = (TraceRatioSampler.FromEnvironment() is { } sampler ? builder.SetSampler(sampler) : builder)
            .SetResourceBuilder(options.ReadsResourceVariables ? described.AddEnvironmentVariableDetector() : described)
            .AddSource(options.SourceName)
            .AddProcessor(new BatchActivityExportProcessor(exporter, SpansMax, IntervalMilliseconds))
            .Build();
    }

    public void Dispose()
    {
        _provider.Shutdown((int)_flushTimeMax.TotalMilliseconds);
        _provider.Dispose();
        _http.Dispose();
        _drops.Dispose();
        _meter?.Dispose();
    }

    /// <summary>The SDK reports a full queue only in a metric of its own.</summary>
    private static MeterListener CountDrops(Action<long> dropped)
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
                        dropped(count);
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
    private sealed class ReportingHandler(Action<string> failed)
        : DelegatingHandler(new OutgoingHttp(TlsClient.Default) { Redirects = RedirectPolicy.KeepTls })
    {
        protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            try
            {
                return Checked(request, base.Send(request, cancellationToken));
            }
            catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException)
            {
                Report(request, failure, cancellationToken);
                throw;
            }
        }

        /// <summary>The SDK uses this method for HTTP/2.</summary>
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            try
            {
                return Checked(request, await base.SendAsync(request, cancellationToken));
            }
            catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException)
            {
                Report(request, failure, cancellationToken);
                throw;
            }
        }

        private HttpResponseMessage Checked(HttpRequestMessage request, HttpResponseMessage response)
        {
            if (!response.IsSuccessStatusCode)
            {
                failed($"POST {request.RequestUri}: status {(int)response.StatusCode}");
            }
            else if (response.Headers.NonValidated.TryGetValues("grpc-status", out var code) && $"{code}" != "0")
            {
                failed($"POST {request.RequestUri}: gRPC status {code}");
            }

            return response;
        }

        private void Report(HttpRequestMessage request, Exception failure, CancellationToken cancellationToken) =>
            failed(
                cancellationToken.IsCancellationRequested
                    ? "the collector did not respond in time"
                    : $"POST {request.RequestUri}: {failure.Message}"
            );
    }
}
