using Envoy.Config.Core.V3;
using Google.Protobuf.WellKnownTypes;
using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Loops;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Http;
using Praetor.Proxy.Reporting;
using Praetor.Proxy.Resources;
using Praetor.Proxy.Routes;

namespace Praetor.Proxy.ExternalAuthorization;

/// <summary>An authorization service has given no usable verdict. The message says why, for the log.</summary>
internal sealed class AuthorizerException(string message) : Exception(message);

/// <summary>
/// Calls an external authorization service. The subclasses implement the two protocols of Envoy's <c>ext_authz</c>
/// filters. Any thread may use an instance.
/// </summary>
internal abstract class Authorizer
{
    /// <summary>Envoy's response flag for traffic that external authorization has denied.</summary>
    public const string DenialFlag = "UAEX";

    // The whole response is held in memory. A large denial is a login page of some 20 KiB.
    protected const int ResponseLengthMax = 256 * 1024;

    // Envoy allows a gRPC service only 200 ms, which the first call can spend on its TLS handshake.
    private static readonly TimeSpan TimeoutDefault = TimeSpan.FromSeconds(1);

    private readonly string _cluster;
    private readonly TimeSpan _timeout;
    private readonly HeaderChanges[] _ownHeaders;
    private readonly TableContext _context;

    /// <param name="ownHeaders">The headers that the configuration adds to each call.</param>
    /// <exception cref="RejectedResourceException">A header or the timeout is invalid.</exception>
    protected Authorizer(string cluster, Duration? timeout, IList<HeaderValue> ownHeaders, TableContext context)
    {
        _cluster = cluster;
        _timeout = timeout.TimeoutOr(TimeoutDefault);
        _context = context;
        Description = $"the authorization service ({new ClusterName(cluster).Description})";

        // The client's header is removed first, so that it does not remain where the configured value is empty.
        _ownHeaders =
        [
            new(
                ownHeaders.Select(static it => new HeaderValueOption { Header = it }),
                ownHeaders.Select(static it => it.Key)
            ),
        ];
    }

    /// <summary>Names the service in the log.</summary>
    public string Description { get; }

    /// <summary>Asks the service about a request or a connection.</summary>
    /// <param name="body">Null if the service gets no request body.</param>
    /// <exception cref="AuthorizerException">The service has given no usable verdict in time.</exception>
    public async Task<Verdict> CheckAsync(Traffic traffic, BufferedBody? body, CancellationToken cancellationToken)
    {
        using var timeout = new ResettableTimeout(_timeout, _context.Services.Time, cancellationToken);
        try
        {
            return await CallAsync(traffic, body, timeout.Token);
        }
        catch (Exception failure)
            when (failure is HttpRequestException or IOException or OperationCanceledException or AuthorizerException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var cause = timeout.IsOver
                ? $"it did not respond within {_timeout.TotalSeconds} s"
                : failure.GetBaseException().Message;
            throw new AuthorizerException($"denied, because {Description} failed: {cause}");
        }
    }

    protected abstract Task<Verdict> CallAsync(
        Traffic traffic,
        BufferedBody? body,
        CancellationToken cancellationToken
    );

    /// <summary>Adds the configured headers and the trace context to the headers of a call.</summary>
    protected void AddOwnHeaders(IHeaderDictionary headers, Traffic traffic)
    {
        if (traffic is HttpCall { Trace: { } trace })
        {
            headers.TraceParent = trace.TraceParent;
        }

        if (!HeaderChanges.TryApply(_ownHeaders, headers, traffic))
        {
            throw new AuthorizerException("the headers that the configuration adds to the call are too long");
        }
    }

    protected Task<HttpResponseMessage> SendAsync(
        string target,
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => _context.Services.Authorizers.SendAsync(_context.FindCluster(_cluster), target, request, cancellationToken);
}
