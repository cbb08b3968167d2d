using System.Net.Http.Headers;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Text;

namespace Praetor.Platform.Network;

/// <summary>Sends metrics to an OpenTelemetry collector as protobuf over HTTP.</summary>
/// <param name="address">The collector's URL for metrics.</param>
public sealed class OtlpEndpoint(Uri address) : IDisposable
{
    private static readonly MediaTypeHeaderValue ContentType = new("application/x-protobuf");

    private readonly HttpClient _http = new(new OutgoingHttp(TlsClient.Default) { Redirects = RedirectPolicy.KeepTls });
    private readonly string _shownAddress = UrlSecrets.Remove(address.AbsoluteUri);

    /// <summary>The additional headers of each request.</summary>
    public IReadOnlyList<(string Name, string Value)> Headers { get; init; } = [];

    /// <summary>Sends one encoded export request to the collector.</summary>
    /// <exception cref="IOException">The collector cannot be reached, or rejects the request.</exception>
    public async ValueTask SendAsync(ReadOnlyMemory<byte> request, CancellationToken cancellationToken)
    {
        using var content = new ReadOnlyMemoryContent(request);
        content.Headers.ContentType = ContentType;
        try
        {
            using var message = new HttpRequestMessage(HttpMethod.Post, address) { Content = content };
            foreach (var (name, value) in Headers)
            {
                message.Headers.TryAddWithoutValidation(name, value);
            }

            // Only the status counts, and the body may be of any length.
            using var response = await _http.SendAsync(
                message,
                HttpCompletionOption.ResponseHeadersRead,
                cancellationToken
            );
            if (!response.IsSuccessStatusCode)
            {
                throw new IOException($"POST {_shownAddress}: status {(int)response.StatusCode}");
            }
        }
        catch (HttpRequestException failure)
        {
            throw new IOException($"POST {_shownAddress}: {failure.Message}", failure);
        }
    }

    public void Dispose() => _http.Dispose();
}
