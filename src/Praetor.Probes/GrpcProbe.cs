using System.Net.Security;
using System.Net.Sockets;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Health.V1;
using Grpc.Net.Client;
using Praetor.Agent.Checks;
using Praetor.Certificates.Connections;
using Praetor.Foundation.Loops;
using Praetor.Model.Catalog;
using Praetor.Model.Checks;
using Praetor.Model.Services;
using ServingStatus = Grpc.Health.V1.HealthCheckResponse.Types.ServingStatus;

namespace Praetor.Probes;

/// <summary>
/// Asks a server for its status by gRPC's health protocol: one call of <c>grpc.health.v1.Health/Check</c>.
/// </summary>
/// <remarks>https://github.com/grpc/grpc/blob/master/doc/health-checking.md</remarks>
public sealed class GrpcProbe(TimeProvider time, Func<AgentTls?> agent) : ICheckProbe
{
    // A status takes two bytes, and some servers add fields of their own.
    private const int ResponseLengthMax = 64 * 1024;

    /// <inheritdoc/>
    public CheckKind Kind => CheckKind.Grpc;

    /// <inheritdoc/>
    public async ValueTask<ProbeResult> ProbeAsync(ProbeRequest request, CancellationToken cancellationToken)
    {
        var type = request.Type;
        var slash = type.Grpc.IndexOf('/', StringComparison.Ordinal);
        var address = slash < 0 ? type.Grpc : type.Grpc[..slash];
        var service = slash < 0 ? "" : type.Grpc[(slash + 1)..];
        if (!Target.TryParse(address, out var target, out var fault))
        {
            return Failed(
                StatusCode.Unavailable,
                $"connection error: desc = \"transport: Error while dialing: dial tcp: {fault}\""
            );
        }

        using var limit = new ResettableTimeout(
            TimeLimit.Choose(type.Timeout, TimeLimit.Connection).ToTimeSpan(),
            time,
            cancellationToken
        );
        try
        {
            var serving = await CallAsync(type, target with { Host = target.HostToDial }, service, limit.Token);
            return serving == ServingStatus.Serving
                ? new ProbeResult(HealthStatus.Passing, $"gRPC check {type.Grpc}: success")
                : new ProbeResult(HealthStatus.Critical, $"gRPC {type.Grpc} serving status: {FormatStatus(serving)}");
        }
        catch (UriFormatException)
        {
            return Failed(
                StatusCode.Unavailable,
                $"connection error: desc = \"transport: Error while dialing: dial tcp: lookup {target.Host}: no such host\""
            );
        }
        catch (RpcException failed)
        {
            cancellationToken.ThrowIfCancellationRequested();
            return limit.IsOver
                ? Failed(StatusCode.DeadlineExceeded, "context deadline exceeded")
                : Failed(failed.Status);
        }
    }

    private async ValueTask<ServingStatus> CallAsync(
        CheckType type,
        Target target,
        string service,
        CancellationToken cancellationToken
    )
    {
        var connections = OutgoingHttp.CreateDirectTransport();
        HttpConnections.Configure(connections, type, agent(), [SslApplicationProtocol.Http2]);
        using var client = new HttpClient(new NamedAsConsul(connections)) { Timeout = Timeout.InfiniteTimeSpan };
        using var channel = GrpcChannel.ForAddress(
            $"{(type.GrpcUseTls ? "https" : "http")}://{target}",
            new GrpcChannelOptions
            {
                HttpClient = client,
                MaxReceiveMessageSize = ResponseLengthMax,
                CompressionProviders = [],
            }
        );
        using var call = new Health.HealthClient(channel).CheckAsync(
            new HealthCheckRequest { Service = service },
            cancellationToken: cancellationToken
        );
        return (await call).Status;
    }

    private static string FormatStatus(ServingStatus serving) =>
        serving switch
        {
            ServingStatus.NotServing => "NOT_SERVING",
            ServingStatus.ServiceUnknown => "SERVICE_UNKNOWN",
            _ => "UNKNOWN",
        };

    /// <summary>The server's status, or Go's words for a connection that failed.</summary>
    private static ProbeResult Failed(Status status)
    {
        if (
            status.DebugException
            is not ((HttpRequestException or IOException) and not InvalidProtocolBufferException and var broken)
        )
        {
            return Failed(status.StatusCode, status.Detail);
        }

        var step = broken.GetBaseException() is SocketException ? "Error while dialing: " : "";
        return Failed(
            StatusCode.Unavailable,
            $"connection error: desc = \"transport: {step}{Reasons.Describe(broken)}\""
        );
    }

    /// <summary>Go and .NET use the same names for status codes, except for the spelling of Canceled.</summary>
    private static ProbeResult Failed(StatusCode code, string description)
    {
        var name = code == StatusCode.Cancelled ? "Canceled" : Enum.GetName(code) ?? "Unknown";
        return new(HealthStatus.Critical, $"rpc error: code = {name} desc = {description}");
    }

    /// <summary>Sends Consul's User-Agent, which services use to filter health checks out of their logs.</summary>
    private sealed class NamedAsConsul(HttpMessageHandler connections) : DelegatingHandler(connections)
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            request.Headers.Remove("User-Agent");
            request.Headers.TryAddWithoutValidation("User-Agent", "Consul Health Check");
            return base.SendAsync(request, cancellationToken);
        }
    }
}
