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

    private Destinations? _lastReported;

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
        && (host.StartsWith('_') || !host.Contains('.') || host.EndsWith(".consul", StringComparison.Ordinal));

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
            var isNew = Interlocked.Exchange(ref _lastReported, destinations) != destinations;
            LogRequestFailed(logger, isNew ? LogLevel.Warning : LogLevel.Debug, destinations.Problem);
            throw new HttpRequestException(
                failure.HttpRequestError,
                $"{destinations.Problem} The name cannot be reached through DNS either.",
                failure
            );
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
            var address = destinations.Choose(tried);
            request.Options.Set(Tried, [.. tried.TakeLast(destinations.All.Length), address]);
            var sent = request.RequestUri = new(address.GetLeftPart(UriPartial.Authority) + url.PathAndQuery);
            request.Headers.Host = host ?? (UsesServiceName(address) ? WithoutTag(url.IdnHost) : null);
            try
            {
#pragma warning disable VSTHRD103
                return isSynchronous
                    ? Direct.Send(request, cancellationToken)
                    : await Direct.SendAsync(request, cancellationToken).ConfigureAwait(false);
#pragma warning restore VSTHRD103
            }
            // After a redirect, the instance has processed the request, and the failure belongs to another URL.
            catch (Exception failure) when (IsSameRequest() && (failure is HttpRequestException || WasNotSent(failure)))
            {
                destinations.Failures.Add(address);
                if (!WasNotSent(failure) || attempt >= Math.Min(destinations.All.Length, ConnectionAttemptsMax))
                {
                    throw;
                }
            }
            finally
            {
                // A redirect may also have changed the method, so its URL stays, as it does without discovery.
                request.RequestUri = IsSameRequest() ? url : request.RequestUri;
                request.Headers.Host = host;
            }

            bool IsSameRequest() => ReferenceEquals(request.RequestUri, sent);
        }
    }

    private bool UsesServiceName(Uri address) =>
        options.UseServiceNameAsHost
        ?? address is { Scheme: "https", HostNameType: UriHostNameType.IPv4 or UriHostNameType.IPv6 };

    // No certificate has the name _v2.orders.
    private static string WithoutTag(string host) => host.StartsWith('_') ? host[(host.IndexOf('.') + 1)..] : host;

    [LoggerMessage(EventId = 7, Message = "A request has failed. {Problem}")]
    private static partial void LogRequestFailed(ILogger logger, LogLevel level, string problem);
}
