using System.Diagnostics.Metrics;

namespace Praetor.Client;

/// <summary>The instruments of the meter <see cref="PraetorClient.Name"/>.</summary>
internal sealed class ClientMetrics(Meter meter)
{
    private readonly Histogram<double> _requests = meter.CreateHistogram<double>(
        "praetor.client.request.duration",
        "s",
        "The duration of requests to an agent."
    );
    private readonly UpDownCounter<long> _held = meter.CreateUpDownCounter<long>(
        "praetor.client.leases.held",
        "{lease}",
        "The locks and semaphore slots that are held."
    );
    private readonly Counter<long> _lost = meter.CreateCounter<long>(
        "praetor.client.leases.lost",
        "{lease}",
        "The locks and semaphore slots that were lost before their holder released them."
    );

    /// <summary>For clients that are created without dependency injection.</summary>
    public static ClientMetrics Shared { get; } = new(new Meter(PraetorClient.Name));

    public void RecordRequest(ApiRequest request, TimeSpan duration, PraetorException? failure) =>
        _requests.Record(
            duration.TotalSeconds,
            [
                new("http.request.method", request.Method.Method),
                new("url.template", $"/v1/{request.Route}"),
                new("praetor.blocking", request.Options is QueryOptions { WaitIndex: > 0 }),
                new("error.type", failure?.GetType().Name),
            ]
        );

    public void CountAcquired() => _held.Add(1);

    public void CountEnded(bool wasLost)
    {
        _held.Add(-1);
        _lost.Add(wasLost ? 1 : 0);
    }
}
