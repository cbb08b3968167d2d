using Microsoft.Extensions.Logging;
using Microsoft.Extensions.ServiceDiscovery;

namespace Praetor.Hosting;

/// <summary>
/// Sends a request for a service to one of its instances. If no connection can be opened, nothing has been sent, so it
/// tries another instance at once. All other requests go on to Microsoft's handler, which is the next in the chain.
/// </summary>
internal sealed partial class DiscoveryHandler(
    ServiceEndpointResolver resolver,
    DelegatingHandler microsoftHandler,
    PraetorDiscoveryOptions options,
    ILogger logger
) : DelegatingHandler
{
    // A request that tried every instance of a large service without a network would fail only after minutes.
    private const int ConnectionAttemptsMax = 3;

    // A retrying handler sends the same request again, so the request can carry the addresses that it has tried.
    private static readonly HttpRequestOptionsKey<Uri[]> Tried = new("Praetor.TriedAddresses");

    // An instance's address must not be resolved again. The factory links the handlers before the first request.
    private HttpMessageInvoker Direct => field ??= new(microsoftHandler.InnerHandler!, disposeHandler: false);

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) =>
        MayBeService(request.RequestUri)
            ? RouteAsync(request, isSynchronous: false, cancellationToken)
            : base.SendAsync(request, cancellationToken);

#pragma warning disable VSTHRD002 // The caller has chosen to block. Only the first request for a name waits here.
    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        MayBeService(request.RequestUri)
            ? RouteAsync(request, isSynchronous: true, cancellationToken).GetAwaiter().GetResult()
            : base.Send(request, cancellationToken);
#pragma warning restore VSTHRD002

    private static bool MayBeService(Uri? url) =>
        url is { IsAbsoluteUri: true, Host: var host, HostNameType: UriHostNameType.Dns or UriHostNameType.Basic }
        && (
            host.StartsWith('_')
            || !host.Contains('.')
            || host.EndsWith(".consul", StringComparison.Ordinal)
            || host.EndsWith(".consul.", StringComparison.Ordinal)
        );

    // SocketsHttpHandler reports its ConnectTimeout as a cancellation with a TimeoutException inside.
    private static bool WasNotSent(Exception failure) =>
        failure
            is HttpRequestException
                {
                    HttpRequestError: HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError
                }
                or OperationCanceledException { InnerException: TimeoutException };

    private async Task<HttpResponseMessage> RouteAsync(
        HttpRequestMessage request,
        bool isSynchronous,
        CancellationToken cancellationToken
    )
    {
        var service = request.RequestUri!.GetLeftPart(UriPartial.Authority); // MayBeService has checked it.
        var found = await resolver.GetEndpointsAsync(service, cancellationToken).ConfigureAwait(false);
        var destinations = found.Features.Get<Destinations>();
        if (destinations is { All.Length: > 0 })
        {
            PreventSilentRetry(request);
            return await SendToInstancesAsync(request, destinations, isSynchronous, cancellationToken)
                .ConfigureAwait(false);
        }

        try
        {
            // The name may be a plain host, such as a container in the same network.
#pragma warning disable VSTHRD103
            return isSynchronous
                ? base.Send(request, cancellationToken)
                : await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
#pragma warning restore VSTHRD103
        }
        catch (HttpRequestException failure) when (destinations is not null && WasNotSent(failure))
        {
            var isNew = destinations.TryMarkReported();
            LogRequestFailed(logger, isNew ? LogLevel.Warning : LogLevel.Debug, destinations.Problem);
            throw new HttpRequestException(
                failure.HttpRequestError,
                $"{destinations.Problem} The name cannot be reached through DNS either.",
                failure
            );
        }
    }

    /// <summary>
    /// If a connection closes without a response, .NET sends a request without content again. A refusal of that second
    /// connection would look as if nothing had been sent. Empty content prevents this, and is the same on the wire.
    /// </summary>
    private static void PreventSilentRetry(HttpRequestMessage request)
    {
        // These are the idempotent methods of RFC 9110, section 9.2.2, and CONNECT, which must not have content.
        if (request.Method.Method is not ("GET" or "HEAD" or "OPTIONS" or "TRACE" or "PUT" or "DELETE" or "CONNECT"))
        {
            request.Content ??= new ByteArrayContent([]);
        }
    }

    private async Task<HttpResponseMessage> SendToInstancesAsync(
        HttpRequestMessage request,
        Destinations destinations,
        bool isSynchronous,
        CancellationToken cancellationToken
    )
    {
        var (url, host) = (request.RequestUri!, request.Headers.Host); // MayBeService has checked the URL.
        for (var attempt = 1; ; attempt++)
        {
            var tried = request.Options.TryGetValue(Tried, out var earlier) ? earlier : [];
            var (address, _, record) = destinations.Choose(tried);
            request.Options.Set(Tried, [.. tried.TakeLast(destinations.All.Length), address]);
            var sent = request.RequestUri = new(address.GetLeftPart(UriPartial.Authority) + url.PathAndQuery);
            request.Headers.Host = host ?? (UsesServiceName(address) ? WithoutTag(url.IdnHost) : null);
            var outcome = RequestOutcome.Abandoned;
            record.Begin();
            try
            {
#pragma warning disable VSTHRD103
                var response = isSynchronous
                    ? Direct.Send(request, cancellationToken)
                    : await Direct.SendAsync(request, cancellationToken).ConfigureAwait(false);
#pragma warning restore VSTHRD103
                outcome = IsServerError(response) ? RequestOutcome.ServerError : RequestOutcome.Success;
                return response;
            }
            // After a redirect, the instance has processed the request, and the failure belongs to another URL.
            catch (Exception failure) when (IsSameRequest() && (failure is HttpRequestException || WasNotSent(failure)))
            {
                outcome = RequestOutcome.ConnectionFailure;
                if (!WasNotSent(failure) || attempt >= Math.Min(destinations.All.Length, ConnectionAttemptsMax))
                {
                    throw;
                }
            }
            finally
            {
                record.End(outcome);

                // A redirect may also have changed the method, so its URL stays, as it does without discovery.
                request.RequestUri = IsSameRequest() ? url : request.RequestUri;
                request.Headers.Host = host;
            }

            bool IsSameRequest() => ReferenceEquals(request.RequestUri, sent);
        }
    }

    /// <summary>
    /// gRPC reports a failed call with status 200. The codes are those that google.rpc.Code maps to a 5xx status: UNKNOWN,
    /// DEADLINE_EXCEEDED, UNIMPLEMENTED, INTERNAL, UNAVAILABLE and DATA_LOSS. A code in the trailers arrives too late.
    /// </summary>
    private static bool IsServerError(HttpResponseMessage response) =>
        (int)response.StatusCode >= 500
        || (
            response.Headers.NonValidated.TryGetValues("grpc-status", out var code)
            && code.ToString() is "2" or "4" or "12" or "13" or "14" or "15"
        );

    private bool UsesServiceName(Uri address) =>
        options.UseServiceNameAsHost
        ?? address is { Scheme: "https" or "wss", HostNameType: UriHostNameType.IPv4 or UriHostNameType.IPv6 };

    // No certificate has the name _v2.orders.
    private static string WithoutTag(string host) =>
        ServiceName.TranslateSrvName(host) ?? (host.StartsWith('_') ? host[(host.IndexOf('.') + 1)..] : host);

    [LoggerMessage(EventId = 7, Message = "A request has failed. {Problem}")]
    private static partial void LogRequestFailed(ILogger logger, LogLevel level, string problem);
}
