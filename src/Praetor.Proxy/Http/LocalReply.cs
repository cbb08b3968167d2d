using System.Globalization;
using System.Net;
using System.Text;
using Envoy.Config.Route.V3;
using Microsoft.AspNetCore.Http;
using Praetor.Model.Proxies;
using Praetor.Proxy.Clusters;
using Praetor.Proxy.Listeners;
using Praetor.Proxy.Resources;

namespace Praetor.Proxy.Http;

/// <summary>
/// A response that the proxy generates itself, with Envoy's status and text, and a cause for the log. A TCP connection
/// is closed instead.
/// </summary>
/// <param name="Flag">Envoy's response flag for access logs; empty for none.</param>
internal sealed record LocalReply(int Status, string Body, string Flag)
{
    private const string Reset = "upstream connect error or disconnect/reset before headers. reset reason: ";

    public static LocalReply Malformed { get; } = new(400, "Bad Request", "DPE");

    public static LocalReply BadHandshake { get; } = new(400, "", "DPE") { IsHandshakeFailure = true };

    public static LocalReply Unauthorized { get; } = new(401, "Jwt verification fails", "");

    public static LocalReply Denied { get; } = new(403, "RBAC: access denied", "");

    public static LocalReply NoRoute { get; } = new(404, "", "NR");

    public static LocalReply RateLimited { get; } = new(429, "local_rate_limited", "RL");

    public static LocalReply NoHttp { get; } = new(502, Reset + "protocol error", "UPE");

    public static LocalReply Terminated { get; } = new(503, Reset + "connection termination", "UC");

    public static LocalReply Overflow { get; } = new(503, Reset + "overflow", "UO");

    public static LocalReply TimedOut { get; } = new(504, "upstream request timeout", "UT") { IsTimeout = true };

    public static LocalReply Idle { get; } = new(504, "stream timeout", "SI") { IsTimeout = true };

    /// <summary>
    /// For the log, which the client does not see; empty for a reply that the configuration asks for.
    /// </summary>
    public string Cause { get; init; } = "";

    public bool IsTimeout { get; init; }

    public bool IsHandshakeFailure { get; init; }

    /// <summary>Whether the connection to the upstream has ended during the request.</summary>
    public bool IsConnectionLost { get; init; }

    /// <summary>The status for a gRPC call. Null derives it from the HTTP status.</summary>
    public uint? GrpcStatus { get; init; }

    /// <summary>The bytes to send instead of <see cref="Body"/>, which a gRPC call still gets; null for none.</summary>
    public ReadOnlyMemory<byte>? Content { get; init; }

    /// <summary>Where a redirect leads; null for another reply.</summary>
    public string? Location { get; init; }

    public static LocalReply NoCluster(string name) => new(503, "", "NC") { Cause = $"there is no upstream {name}" };

    public static LocalReply NoHost(UpstreamCluster cluster) =>
        new(503, "no healthy upstream", "UH")
        {
            Cause = $"{CallErrors.NoHealthyInstance} {cluster.Destination.Description}",
        };

    public static LocalReply Unreachable(Host host, DialException failure) =>
        new(503, Reset + (failure.HasTimedOut ? "connection timeout" : "remote connection failure"), "UF")
        {
            Cause =
                $"{CallErrors.CannotConnect} {host.Cluster.Destination.Description} at {host.Name}: {failure.Message}",
            IsTimeout = failure.HasTimedOut,
        };

    /// <param name="action">What the proxy has done, for example <c>closed a connection</c>.</param>
    public static LocalReply ShortOfMemory(Downstream downstream, string action) =>
        Overflow.Because(
            $"{action} from {(downstream.Remote as IPEndPoint)?.Address} to {downstream.Listener}, because "
                + "the HTTP connections have filled their memory. Stop that client, or give the proxy more memory"
        );

    /// <exception cref="RejectedResourceException">The route has no action, or an invalid status.</exception>
    public static LocalReply Direct(DirectResponseAction? action) =>
        action is { Status: >= 200 and < 600 }
            ? new((int)action.Status, EnvoyValues.ReadText(action.Body), "")
            : throw new RejectedResourceException("a route has no valid action");

    public LocalReply Because(string cause) => this with { Cause = cause };

    /// <summary>Sends the reply, in trailers-only form for a gRPC call. The response must not have started.</summary>
    public Task WriteAsync(HttpCall call)
    {
        var response = call.Context.Response;
        response.Clear();
        if (call.IsGrpc)
        {
            response.ContentType = "application/grpc";
            WriteGrpcStatus(response.Headers);
            return Task.CompletedTask;
        }

        (response.StatusCode, response.Headers.Location) = (Status, Location);
        var body = Content ?? Encoding.UTF8.GetBytes(Body);
        if (body.Length == 0 || Status is 204 or 205 or 304)
        {
            return Task.CompletedTask;
        }

        (response.ContentType, response.ContentLength) = ("text/plain", body.Length);
        return response.Body.WriteAsync(body, CancellationToken.None).AsTask();
    }

    public void WriteGrpcStatus(IHeaderDictionary headers)
    {
        headers.GrpcStatus = (GrpcStatus ?? ToGrpcStatus(Status)).ToString(CultureInfo.InvariantCulture);
        headers.GrpcMessage = Uri.EscapeDataString(Body)
            .Replace("%20", " ", StringComparison.Ordinal)
            .Replace("%3A", ":", StringComparison.Ordinal);
    }

    /// <summary>
    /// Maps an HTTP status as gRPC clients do:
    /// https://github.com/grpc/grpc/blob/master/doc/http-grpc-status-mapping.md.
    /// </summary>
    private static uint ToGrpcStatus(int status) =>
        status switch
        {
            400 => 13,
            401 => 16,
            403 => 7,
            404 => 12,
            429 or 502 or 503 or 504 => 14,
            _ => 2,
        };
}
