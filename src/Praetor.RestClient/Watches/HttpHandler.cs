using System.Globalization;
using Praetor.Certificates.Connections;
using Praetor.Model.Watches;
using Praetor.RestClient.Requests;

namespace Praetor.RestClient.Watches;

/// <summary>
/// A watch handler that calls a URL for each change. The request has the JSON as its body, and the index in the header
/// <c>X-Consul-Index</c>.
/// </summary>
/// <param name="settings">The URL and the request options.</param>
/// <param name="network">Replaces the network in tests.</param>
public sealed class HttpHandler(WatchWebhook settings, HttpMessageInvoker? network = null) : IWatchHandler
{
    /// <inheritdoc/>
    public async Task<HandlerOutcome> RunAsync(WatchChange change, CancellationToken cancellationToken)
    {
        using var slow = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        slow.CancelAfter(settings.Timeout);
        try
        {
            using var request = Request(change);
            var tls = settings.SkipsCertificateCheck ? new TlsClient { Trust = null } : TlsClient.Default;
            using var client = new HttpMessageInvoker(OutgoingHttp.CreateForOneRequest(tls, RedirectPolicy.KeepTls));
            using var response = await (network ?? client).SendAsync(request, slow.Token);
            await using var body = await response.Content.ReadAsStreamAsync(slow.Token);
            var output = await HandlerOutput.ReadAsync(body, slow.Token);
            return new HandlerOutcome(
                response.IsSuccessStatusCode
                    ? null
                    : string.Create(CultureInfo.InvariantCulture, $"HTTP status {(int)response.StatusCode}"),
                output
            );
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException)
        {
            return new HandlerOutcome(failure.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return new HandlerOutcome($"no response within {settings.Timeout.TotalSeconds:0.###} s");
        }
    }

    private HttpRequestMessage Request(WatchChange change)
    {
        var request = new HttpRequestMessage(new HttpMethod(settings.Method), HttpUrl.Parse(settings.Url))
        {
            Content = new ByteArrayContent(change.Json),
        };
        request.Headers.Add("X-Consul-Index", change.Index.ToString(CultureInfo.InvariantCulture));
        foreach (var (name, values) in settings.Headers)
        {
            ConfiguredRequest.AddHeader(request, name, values);
        }

        ConfiguredRequest.AddDefaultHeader(request, "Content-Type", "application/json");
        // Consul ignores this header. .NET would also verify the certificate for that name instead of the URL's host.
        request.Headers.Remove("Host");
        return request;
    }
}
