using System.Net;
using System.Text;
using System.Text.Json;

namespace Praetor.Platform.AutoJoin;

/// <summary>Calls the APIs of providers. Each answer is bounded in time and size.</summary>
/// <param name="network">Sends the requests.</param>
internal sealed class CloudApi(HttpMessageInvoker network)
{
    // A page of a thousand machines, with all their attributes, stays below.
    public const int ResponseBytesMax = 32 << 20;
    private const int ErrorLengthMax = 300;
    public static readonly TimeSpan ResponseTimeMax = TimeSpan.FromSeconds(30);

    /// <summary>The body of an answer.</summary>
    /// <exception cref="AutoJoinException">There is no answer, or it is an error.</exception>
    public async Task<byte[]> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        using var slow = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        slow.CancelAfter(ResponseTimeMax);
        var target = request.RequestUri?.GetLeftPart(UriPartial.Path);
        try
        {
            using var response = await network.SendAsync(request, slow.Token);
            await response.Content.LoadIntoBufferAsync(ResponseBytesMax, slow.Token);
            var body = await response.Content.ReadAsByteArrayAsync(slow.Token);
            return response.StatusCode == HttpStatusCode.OK
                ? body
                : throw new AutoJoinException(
                    $"{target} responded with {(int)response.StatusCode}: {Beginning(Encoding.UTF8.GetString(body))}"
                );
        }
        catch (HttpRequestException failure)
        {
            throw new AutoJoinException($"{target}: {failure.Message}", failure);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new AutoJoinException($"{target}: no response within {ResponseTimeMax.TotalSeconds} s");
        }
    }

    /// <summary>The root of a JSON answer.</summary>
    /// <exception cref="AutoJoinException">There is no answer, or it is an error or no JSON.</exception>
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
