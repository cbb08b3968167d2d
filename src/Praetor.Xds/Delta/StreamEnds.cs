using Grpc.Core;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Delta;

/// <summary>
/// The gRPC statuses that close a stream. They use Consul's message where one exists. Envoy reconnects after each of
/// them.
/// </summary>
internal static class StreamEnds
{
    public static RpcException NoType => Of(StatusCode.InvalidArgument, "type URL is required for ADS");

    public static RpcException NoProxy =>
        Of(StatusCode.Internal, "failed to watch proxy service: service must be a sidecar proxy or gateway");

    public static RpcException PermissionsChanged =>
        Of(StatusCode.Aborted, "xDS stream terminated due to an irrecoverable error, please try again");

    public static RpcException TooManyStreams =>
        Of(StatusCode.ResourceExhausted, "this server has too many xDS streams open, please try another");

    public static RpcException TooManyNames =>
        Of(StatusCode.ResourceExhausted, "the xDS stream has subscribed to too many resource names");

    public static RpcException Stalled => Of(StatusCode.DeadlineExceeded, "the proxy did not read a response in time");

    public static RpcException LongName => Of(StatusCode.InvalidArgument, "the node's ID or name is too long");

    public static RpcException TooOld(string version) =>
        Of(StatusCode.InvalidArgument, $"Envoy {version} is too old and is not supported by Consul");

    public static RpcException Denied(RpcError denial) => Of(StatusCode.PermissionDenied, denial.Text);

    public static RpcException Unresolved(RpcError error) =>
        error.Kind == RpcErrorKind.PermissionDenied
            ? Of(StatusCode.Unauthenticated, $"unauthenticated: {error.OriginalText}")
            : Of(StatusCode.Unavailable, error.Text);

    public static RpcException Refused(string reason) => Of(StatusCode.InvalidArgument, reason);

    private static RpcException Of(StatusCode code, string text) => new(new Status(code, text));
}
