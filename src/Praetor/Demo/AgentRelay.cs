using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Praetor.Certificates.Connections;

namespace Praetor.Demo;

/// <summary>
/// Passes requests for the web UI and the HTTP API to the demo's client agent, and marks the page so that the web UI
/// shows the demo's buttons. The page and the buttons then share an origin, so the agent needs no exception in its
/// Content Security Policy and no code for the demo.
/// </summary>
internal sealed class AgentRelay : IDisposable
{
    private const string AgentUrl = "http://127.0.0.1:8500";

    private readonly HttpMessageInvoker _agent = new(OutgoingHttp.CreateDirectTransport());

    public async Task ServeAsync(HttpContext http)
    {
        using var request = BuildRequest(http.Request);
        try
        {
            using var response = await _agent.SendAsync(request, http.RequestAborted);
            await RespondAsync(http, response);
        }
        catch (HttpRequestException)
        {
            // The agent is starting or has exited. Close the connection, so that the web UI sees the same failure as
            // without the relay.
            http.Abort();
        }
    }

    public void Dispose() => _agent.Dispose();

    /// <summary>Keeps <c>Host</c> and <c>Origin</c>, so that the agent still rejects writes from other sites.</summary>
    private static HttpRequestMessage BuildRequest(HttpRequest incoming)
    {
        var target = incoming.HttpContext.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        var request = new HttpRequestMessage(
            new HttpMethod(incoming.Method),
            AgentUrl + (target.StartsWith('/') ? target : "/")
        );
        if (!HttpMethods.IsGet(incoming.Method))
        {
            request.Content = new StreamContent(incoming.Body) { Headers = { ContentLength = incoming.ContentLength } };
        }

        foreach (var (name, values) in incoming.Headers)
        {
            request.Headers.TryAddWithoutValidation(name, values.ToString());
        }

        // Disable compression, so that the demo's meta tag can be inserted into the page.
        request.Headers.Remove("Accept-Encoding");
        return request;
    }

    private static async Task RespondAsync(HttpContext http, HttpResponseMessage response)
    {
        http.Response.StatusCode = (int)response.StatusCode;
        response.Headers.Remove("Transfer-Encoding");
        foreach (var (name, values) in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
        {
            http.Response.Headers[name] = values.ToArray();
        }

        if (
            http.Request.Path.StartsWithSegments("/ui", StringComparison.Ordinal)
            && response.Content.Headers.ContentType?.MediaType == "text/html"
        )
        {
            var page = await response.Content.ReadAsStringAsync(http.RequestAborted);
            http.Response.ContentLength = null;
            await http.Response.WriteAsync(
                page.Replace(
                    "</head>",
                    """<meta name="praetor-demo" content="true"></head>""",
                    StringComparison.Ordinal
                ),
                http.RequestAborted
            );
            return;
        }

        await response.Content.CopyToAsync(http.Response.Body, http.RequestAborted);
    }
}
