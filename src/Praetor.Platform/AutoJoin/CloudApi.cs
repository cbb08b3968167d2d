using System.Net;
using System.Text;
using System.Text.Json;

namespace Praetor.Platform.AutoJoin;

/// <summary>Calls the APIs of cloud providers, with a timeout and a size limit for each response.</summary>
/// <param name="network">Sends the requests.</param>
internal sealed class CloudApi(HttpMessageInvoker network)
{
    // Enough for a page of 1,000 instances with all of their attributes.
    public const int ResponseBytesMax = 32 << 20;
    private const int ErrorLengthMax = 300;
    public static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>The timeout of each request.</summary>
    public TimeSpan Timeout { get; init; } = ResponseTimeMax;

    /// <summary>Parses an address that the operator has configured.</summary>
    /// <exception cref="AutoJoinException">It is not an HTTP or HTTPS URL.</exception>
    public static Uri ParseUrl(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out var url) && url.Scheme is "http" or "https"
            ? url
            : throw new AutoJoinException($"{text} is not an HTTP or HTTPS URL");

    /// <summary>Sends a request and returns the response body.</summary>
    /// <exception cref="AutoJoinException">The request fails, or the status is not 200.</exception>
    public async Task<byte[]> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var slow = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        slow.CancelAfter(Timeout);
        var target = request.RequestUri?.GetComponents(
            UriComponents.SchemeAndServer | UriComponents.Path,
            UriFormat.UriEscaped
        );
        try
        {
            using var response = await network.SendAsync(request, slow.Token);
            await response.Content.LoadIntoBufferAsync(ResponseBytesMax, slow.Token);
            var body = await response.Content.ReadAsByteArrayAsync(slow.Token);
            return response.StatusCode == HttpStatusCode.OK
                ? body
                : throw new AutoJoinException(
                    $"{target} responded with {(int)response.StatusCode}: {Beginning(Encoding.UTF8.GetString(body))}"
                )
                {
                    Status = response.StatusCode,
                };
        }
        catch (HttpRequestException failure)
        {
            throw new AutoJoinException($"{target}: {failure.Message}", failure);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new AutoJoinException($"{target}: no response within {Timeout.TotalSeconds} s");
        }
    }

    /// <summary>Sends a request and parses the response as JSON.</summary>
    /// <exception cref="AutoJoinException">
    /// The request fails, the status is not 200, or the body is not JSON.
    /// </exception>
    public async Task<JsonElement> JsonAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var body = await SendAsync(request, cancellationToken);
        try
        {
            using var document = JsonDocument.Parse(body);
            return document.RootElement.Clone();
        }
        catch (JsonException malformed)
        {
            throw new AutoJoinException($"{request.RequestUri?.Host}: {malformed.Message}", malformed);
        }
    }

    /// <summary>The start of a provider's error text, for one line of the log.</summary>
    public static string Beginning(string text) =>
        text[..Math.Min(text.Length, ErrorLengthMax)].ReplaceLineEndings(" ").Trim();
}
