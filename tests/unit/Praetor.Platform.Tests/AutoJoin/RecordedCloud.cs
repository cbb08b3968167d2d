using System.Net;

namespace Praetor.Platform.Tests.AutoJoin;

/// <summary>
/// Responds to requests by the beginning of their URL, which a body follows after a space, and keeps them.
/// </summary>
internal sealed class RecordedCloud(IReadOnlyDictionary<string, string> responses) : HttpMessageHandler
{
    public List<string> Requests { get; } = [];

    public List<string> Authorizations { get; } = [];

    public List<string> Bodies { get; } = [];

    /// <summary>The status for a URL without a response.</summary>
    public HttpStatusCode UnknownStatus { get; set; } = HttpStatusCode.NotFound;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var url = request.RequestUri?.AbsoluteUri ?? "";
        Requests.Add(url);
        Authorizations.Add(
            string.Join(", ", request.Headers.TryGetValues("Authorization", out var given) ? given : [])
        );
        Bodies.Add(request.Content is { } content ? await content.ReadAsStringAsync(cancellationToken) : "");
        // The longest match: a page of a list begins as the list does.
        var known = responses.Where(it => $"{url} {Bodies[^1]}".StartsWith(it.Key, StringComparison.Ordinal));
        var found = known.OrderByDescending(static it => it.Key.Length).FirstOrDefault();
        return found.Key is null
            ? new HttpResponseMessage(UnknownStatus) { Content = new StringContent("nothing there") }
            : new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent(found.Value) };
    }
}
