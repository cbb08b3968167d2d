using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Praetor.Agent.Checks;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;
using Praetor.RestClient.Connecting;

namespace Praetor.Probes;

/// <summary>Sends an HTTP request: 2xx is passing, 429 a warning, any other result critical.</summary>
public sealed partial class HttpProbe(TimeProvider time, Func<AgentTls?> agent) : ICheckProbe
{
    private const int TooManyRequests = 429;

    // As in Go, the tenth redirect is an error.
    private const int RequestsMax = 10;

    // A hidden body is read only so that the service logs no broken connection. A longer body is cut off.
    private const int HiddenBodyMax = 16 * 1024;

    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.Http;

    /// <summary>Restricts the addresses. A denial is thrown, so that the caller can tell it from a failure.</summary>
    internal AddressFilter? Filter { get; init; }

    /// <summary>Whether the output omits the response's body, reason phrase and headers.</summary>
    internal bool HidesResponse { get; init; }

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var type = request.Type;
        var method = type.Method.Length > 0 ? type.Method : "GET";
        if (!HttpCheckRequest.IsMethod(method))
        {
            return new ProbeResult(HealthStatus.Critical, $"net/http: invalid method {GoQuote.Quote(method)}");
        }

        var url = HttpCheckRequest.UrlOf(type);
        if ((HttpCheckRequest.ValidateUrl(url) ?? HttpCheckRequest.ValidateHeaders(type)) is { } fault)
        {
            return Failed(method, type.Http, fault);
        }

        using var limit = new CancellationTokenSource(
            TimeLimit.Choose(type.Timeout, TimeLimit.Connection).ToTimeSpan(),
            time
        );
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        var current = new HttpCheckRequest(type, method, new Uri(url));
        try
        {
            // A new client for each run, so that no connection is reused: the check has to find out whether the service
            // accepts one.
            using var client = Client(type);
            for (var requests = 1; ; requests++)
            {
                using var message = current.ToMessage();
                using var response = await client.SendAsync(
                    message,
                    HttpCompletionOption.ResponseHeadersRead,
                    ended.Token
                );
                if (type.DisableRedirects || LocationOf(response) is not { } location)
                {
                    var result = await ResultOfAsync(response, method, request, ended.Token);
                    cancellationToken.ThrowIfCancellationRequested();
                    return result;
                }

                if (requests == RequestsMax)
                {
                    return Failed(method, HidesResponse ? type.Http : location, "stopped after 10 redirects");
                }

                if (current.Redirected(response.StatusCode, location) is not { } next)
                {
                    var target = HidesResponse ? "its location" : GoQuote.Quote(location);
                    return Failed(method, type.Http, $"cannot follow the redirect to {target}");
                }

                current = next;
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Failed(
                method,
                HidesResponse ? type.Http : current.Url.OriginalString,
                "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            );
        }
        catch (Exception broken)
            when (broken is (HttpRequestException or IOException) and not { InnerException: AddressDeniedException })
        {
            return HidesResponse
                ? Failed(method, type.Http, DescribeWithoutResponse(broken))
                : Failed(method, current.Url.OriginalString, Reasons.Describe(broken));
        }
    }

    /// <summary>.NET's errors quote an invalid response, which could be the greeting of another protocol.</summary>
    private static string DescribeWithoutResponse(Exception broken) =>
        broken.InnerException is DialException or TlsException ? Reasons.Describe(broken) : "no valid HTTP response";

    private HttpClient Client(CheckType type)
    {
        var handler = HttpConnections.Handler(type, agent(), protocol: null, Filter);
        handler.AllowAutoRedirect = false;
        return new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    /// <summary>The target of a redirect. Null if the response is not a redirect, or has no location.</summary>
    private static string? LocationOf(HttpResponseMessage response) =>
        response.StatusCode
            is HttpStatusCode.MovedPermanently
                or HttpStatusCode.Found
                or HttpStatusCode.SeeOther
                or HttpStatusCode.TemporaryRedirect
                or HttpStatusCode.PermanentRedirect
        && response.Headers.NonValidated.TryGetValues("Location", out var locations)
            ? locations.FirstOrDefault(static location => location.Length > 0)
            : null;

    private async ValueTask<ProbeResult> ResultOfAsync(
        HttpResponseMessage response,
        string method,
        ProbeRequest request,
        CancellationToken cancellationToken
    )
    {
        var body = new TailBuffer(request.OutputMax);
        try
        {
            if (HidesResponse)
            {
                await response.Content.LoadIntoBufferAsync(HiddenBodyMax, cancellationToken);
            }
            else
            {
                await body.AddAllAsync(await response.Content.ReadAsStreamAsync(cancellationToken), cancellationToken);
            }
        }
        catch (Exception cut) when (cut is OperationCanceledException or IOException or HttpRequestException)
        {
            // As in Consul, the status code decides even if the body is incomplete (hashicorp/consul#5440). The output
            // contains the partial body.
        }

        var details = HidesResponse ? "" : $" {response.ReasonPhrase} Output: {body}";
        var code = (int)response.StatusCode;
        return new ProbeResult(
            StatusOf(code),
            string.Create(
                CultureInfo.InvariantCulture,
                $"HTTP {method} {WithoutPassword(request.Type.Http)}: {code}{details}"
            )
        );
    }

    private static string StatusOf(int code) =>
        code is >= 200 and <= 299 ? HealthStatus.Passing
        : code == TooManyRequests ? HealthStatus.Warning
        : HealthStatus.Critical;

    /// <summary>A result with Go's error text.</summary>
    private static ProbeResult Failed(string method, string url, string reason) =>
        new(HealthStatus.Critical, $"{Titled(method)} \"{WithoutPassword(url)}\": {reason}");

    /// <summary>The output goes to the catalog, where everyone who may read the service sees it.</summary>
    private static string WithoutPassword(string url) => Password.Replace(url, "***");

    [GeneratedRegex("(?<=^[^/?#]*//[^/?#:@]*:)[^/?#]*(?=@)", RegexOptions.CultureInvariant)]
    private static partial Regex Password { get; }

    /// <summary>The method as Go writes it in its errors: <c>Get</c>.</summary>
    private static string Titled(string method) => method[..1] + method[1..].ToLowerInvariant();
}
