using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Text;
using System.Text.RegularExpressions;
using Praetor.Agent.Checks;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Loops;
using Praetor.Foundation.Network;
using Praetor.Foundation.Text;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;
using Praetor.RestClient.Connecting;
using Praetor.RestClient.Requests;

namespace Praetor.Probes;

/// <summary>Sends an HTTP request: 2xx is passing, 429 a warning, any other result critical.</summary>
public sealed partial class HttpProbe(TimeProvider time, Func<AgentTls?> agent) : ICheckProbe
{
    private const int TooManyRequests = 429;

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
        if (!HttpToken.IsValid(method))
        {
            return new ProbeResult(HealthStatus.Critical, $"net/http: invalid method {GoQuote.Quote(method)}");
        }

        using var limit = new ResettableTimeout(
            TimeLimit.Choose(type.Timeout, TimeLimit.Connection).ToTimeSpan(),
            time,
            cancellationToken
        );
        using var message = new HttpRequestMessage { Method = new HttpMethod(method) };
        Uri? first = null;
        try
        {
            message.RequestUri = first = HttpUrl.Parse(type.Http);
            AddBodyAndHeaders(message, type);
            using var client = CreateClient(type, message);
            using var response = await client.SendAsync(message, HttpCompletionOption.ResponseHeadersRead, limit.Token);
            var result = await EvaluateResponseAsync(response, method, request, limit.Token);
            cancellationToken.ThrowIfCancellationRequested();
            return result;
        }
        catch (UnsentRequestException unsent)
        {
            return Failed(method, HidesResponse ? type.Http : unsent.Location ?? type.Http, unsent.Message);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return Failed(
                method,
                GetShownUrl(),
                "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
            );
        }
        catch (Exception broken)
            when (broken is (HttpRequestException or IOException) and not { InnerException: AddressDeniedException })
        {
            return Failed(
                method,
                GetShownUrl(),
                HidesResponse ? DescribeWithoutResponse(broken) : Reasons.Describe(broken)
            );
        }

        string GetShownUrl() =>
            !HidesResponse && message.RequestUri is { } last && last != first ? last.OriginalString : type.Http;
    }

    private static void AddBodyAndHeaders(HttpRequestMessage message, CheckType type)
    {
        message.Content = type.Body.Length > 0 ? new ByteArrayContent(Encoding.UTF8.GetBytes(type.Body)) : null;
        foreach (var (name, values) in type.Header?.AsEnumerable() ?? [])
        {
            ConfiguredRequest.AddHeader(message, name, values ?? []);
        }

        ConfiguredRequest.AddDefaultHeader(message, "User-Agent", "Consul Health Check");
        ConfiguredRequest.AddDefaultHeader(message, "Accept", "text/plain, text/*, */*");
    }

    /// <summary>.NET's errors quote an invalid response, which could be the greeting of another protocol.</summary>
    private static string DescribeWithoutResponse(Exception broken) =>
        broken.InnerException is DialException or TlsException ? Reasons.Describe(broken) : "no valid HTTP response";

    private HttpClient CreateClient(CheckType type, HttpRequestMessage message)
    {
        var redirects = type.DisableRedirects ? RedirectPolicy.None : RedirectPolicy.All;
        var handler = OutgoingHttp.CreateForOneRequest(TlsClient.Default, redirects);
        List<SslApplicationProtocol> protocols = [SslApplicationProtocol.Http2, SslApplicationProtocol.Http11];
        HttpConnections.Configure(handler.Transport, type, agent(), protocols, Filter);
        // As in Go, a request that chooses an encoding or a range gets the body unchanged.
        var headers = message.Headers.NonValidated;
        if (!headers.Contains("Accept-Encoding") && !headers.Contains("Range") && message.Method != HttpMethod.Head)
        {
            handler.Transport.AutomaticDecompression = DecompressionMethods.GZip;
        }

        return new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    private async ValueTask<ProbeResult> EvaluateResponseAsync(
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
        catch (Exception cut)
            when (cut is OperationCanceledException or IOException or HttpRequestException or InvalidDataException)
        {
            // As in Consul, the status code decides even if the body is incomplete (hashicorp/consul#5440). The output
            // contains the partial body.
        }

        var details = HidesResponse ? "" : $" {response.ReasonPhrase} Output: {body}";
        var code = (int)response.StatusCode;
        return new ProbeResult(
            ToHealthStatus(code),
            string.Create(
                CultureInfo.InvariantCulture,
                $"HTTP {method} {WithoutPassword(request.Type.Http)}: {code}{details}"
            )
        );
    }

    private static string ToHealthStatus(int code) =>
        code is >= 200 and <= 299 ? HealthStatus.Passing
        : code == TooManyRequests ? HealthStatus.Warning
        : HealthStatus.Critical;

    /// <summary>A result with Go's error text.</summary>
    private static ProbeResult Failed(string method, string url, string reason) =>
        new(HealthStatus.Critical, $"{Titled(method)} \"{WithoutPassword(url)}\": {reason}");

    /// <summary>The output goes to the catalog, where everyone who may read the service sees it.</summary>
    private static string WithoutPassword(string url) => Password.Replace(url, "***");

    [GeneratedRegex("(?<=^[^/?#]*//[^/?#:]*:)[^/?#]*(?=@)", RegexOptions.CultureInvariant)]
    private static partial Regex Password { get; }

    /// <summary>The method as Go writes it in its errors: <c>Get</c>.</summary>
    private static string Titled(string method) => method[..1] + method[1..].ToLowerInvariant();
}
