using System.Globalization;
using System.Net.Http.Headers;
using Praetor.Foundation.Text;
using Praetor.Model.Watches;

namespace Praetor.RestClient.Watches;

/// <summary>
/// A watch handler that calls a URL for each change. The request has the JSON as its body, and the index in the header
/// <c>X-Consul-Index</c>.
/// </summary>
/// <param name="settings">The URL and the request options.</param>
/// <param name="network">Sends the requests. The caller owns it.</param>
public sealed class HttpHandler(WatchWebhook settings, HttpMessageInvoker network) : IWatchHandler
{
    /// <inheritdoc/>
    public async Task<HandlerOutcome> RunAsync(WatchChange change, CancellationToken cancellationToken)
    {
        using var slow = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        slow.CancelAfter(settings.Timeout);
        try
        {
            using var request = Request(change);
            using var response = await network.SendAsync(request, slow.Token);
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
        var request = new HttpRequestMessage(new HttpMethod(settings.Method), settings.Url)
        {
            Content = new ByteArrayContent(change.Json),
        };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
        request.Headers.Add("X-Consul-Index", change.Index.ToString(CultureInfo.InvariantCulture));
        foreach (var (name, values) in settings.Headers)
        {
            // .NET accepts each header either on the request or on its content, but not on both.
            if (request.Content.Headers.NonValidated.Contains(name))
            {
                request.Content.Headers.Remove(name);
            }

            var lines = GoHeader.Lines(name, values);
            if (!request.Headers.TryAddWithoutValidation(name, lines))
            {
                request.Content.Headers.TryAddWithoutValidation(name, lines);
            }
        }

        return request;
    }
}
