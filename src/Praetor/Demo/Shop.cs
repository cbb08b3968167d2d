using System.Collections.Concurrent;
using Microsoft.AspNetCore.Http;
using Praetor.Certificates.Connections;

namespace Praetor.Demo;

/// <summary>One call to a service, as its caller saw it.</summary>
/// <param name="Time">When the call completed.</param>
/// <param name="Service">The service that was called.</param>
/// <param name="Status">The HTTP status, or 0 if there was no response.</param>
/// <param name="Outcome">The ID of the instance that responded, or the error.</param>
internal sealed record ShopCall(DateTimeOffset Time, string Service, int Status, string Outcome);

/// <summary>
/// Implements the demo's services and generates their traffic. The services call each other only through their
/// sidecars. Thread-safe.
/// </summary>
internal sealed class Shop : IDisposable
{
    public static readonly TimeSpan VisitInterval = TimeSpan.FromMilliseconds(100);

    // A minute of visits, each with four calls.
    private const int CallsMax = 2400;

    private readonly ConcurrentQueue<ShopCall> _calls = new();
    private readonly ShopSettings _settings;
    private readonly TimeProvider _time;
    private readonly HttpClient _http;

    public Shop(ShopSettings settings, TimeProvider time)
    {
        _settings = settings;
        var handler = OutgoingHttp.CreateDirectTransport();
        (_time, _http) = (time, new HttpClient(handler) { Timeout = TimeSpan.FromSeconds(5) });
    }

    /// <summary>Whether <see cref="ShopInstance.Breakable"/> fails its requests and its health check.</summary>
    public bool IsBroken { get; set; }

    /// <summary>Observes every call to measure the effect of the most recently pressed button.</summary>
    public Experiment? Experiment { get; set; }

    /// <summary>The latest calls, oldest first.</summary>
    public IEnumerable<ShopCall> Calls => _calls;

    public bool IsFailing(ShopInstance instance) => IsBroken && instance.Id == ShopInstance.Breakable;

    public Task VisitAsync(CancellationToken cancellationToken) =>
        CallAsync(ShopInstance.All[0].Service, ShopInstance.All[0].Port, cancellationToken);

    /// <summary>Responds as the instance whose port was called.</summary>
    public async Task ServeAsync(HttpContext http)
    {
        var instance = ShopInstance.All.First(it => it.Port == http.Connection.LocalPort);
        var isCheck = http.Request.Path == "/health";
        await Task.Delay(isCheck ? TimeSpan.Zero : _settings.ChooseDelay(instance), _time, http.RequestAborted);
        var upstreams = isCheck ? [] : instance.Upstreams;
        var calls = await Task.WhenAll(
            upstreams.Select(it => CallAsync(it, instance.GetUpstreamPort(it), http.RequestAborted))
        );
        (http.Response.StatusCode, var text) =
            IsFailing(instance) ? (500, "the bank does not respond")
            : Array.Find(calls, static it => it.Status != 200) is { } failed ? (502, $"{failed.Service} failed")
            : (200, instance.Id);
        await http.Response.WriteAsync(text, http.RequestAborted);
    }

    public void Dispose() => _http.Dispose();

    private async Task<ShopCall> CallAsync(string service, int port, CancellationToken cancellationToken)
    {
        var (status, text) = (0, "no response");
        try
        {
            using var response = await _http.GetAsync($"http://127.0.0.1:{port}/", cancellationToken);
            (status, text) = ((int)response.StatusCode, await response.Content.ReadAsStringAsync(cancellationToken));
        }
        catch (Exception failure) when (failure is HttpRequestException or OperationCanceledException)
        {
            // The sidecar does not listen yet, or the call timed out. That counts as a failed call.
        }

        var call = new ShopCall(_time.GetUtcNow(), service, status, text.Trim());
        Experiment?.Observe(call);
        _calls.Enqueue(call);
        if (_calls.Count > CallsMax)
        {
            _calls.TryDequeue(out _);
        }

        return call;
    }
}
