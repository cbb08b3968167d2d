using Grpc.Core;
using Praetor.Model.Rpc;

namespace Praetor.Xds.Delta;

/// <summary>
/// The gRPC statuses that close a stream. They use Consul's message where one exists. Envoy reconnects after each of
/// them.
/// </summary>
internal static class StreamEnds
{
    public static RpcException NoType => Create(StatusCode.InvalidArgument, "type URL is required for ADS");

    public static RpcException NoProxy =>
        Create(StatusCode.Internal, "failed to watch proxy service: service must be a sidecar proxy or gateway");

    public static RpcException PermissionsChanged =>
        Create(StatusCode.Aborted, "xDS stream terminated due to an irrecoverable error, please try again");

    public static RpcException TooManyStreams =>
        Create(StatusCode.ResourceExhausted, "this server has too many xDS streams open, please try another");

    public static RpcException ServerFaulty =>
        Create(StatusCode.Unavailable, "this server cannot keep its state up to date, please try another");

    public static RpcException TooManyNames =>
        Create(StatusCode.ResourceExhausted, "the xDS stream has subscribed to too many resource names");

    public static RpcException Stalled =>
        Create(StatusCode.DeadlineExceeded, "the proxy did not read a response in time");

    public static RpcException LongName => Create(StatusCode.InvalidArgument, "the node's ID or name is too long");

    public static RpcException TooOld(string version) =>
        Create(StatusCode.InvalidArgument, $"Envoy {version} is too old and is not supported by Consul");

    public static RpcException Denied(RpcError denial) => Create(StatusCode.PermissionDenied, denial.Text);

    public static RpcException Unresolved(RpcError error) =>
        error.Kind == RpcErrorKind.PermissionDenied
            ? Create(StatusCode.Unauthenticated, $"unauthenticated: {error.OriginalText}")
            : Create(StatusCode.Unavailable, error.Text);

    public static RpcException Rejected(string reason) => Create(StatusCode.InvalidArgument, reason);

    private static RpcException Create(StatusCode code, string text) => new(new Status(code, text));
}
