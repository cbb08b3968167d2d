using Grpc.Core;
using Praetor.Model.Subscriptions;

namespace Praetor.Grpc;

/// <summary>The gRPC statuses that the server and several services share.</summary>
internal static class CallStatuses
{
    /// <summary>For a truncated, compressed or invalid request. The text comes from Go's gRPC library.</summary>
    public static readonly Status Malformed = new(
        StatusCode.Internal,
        "grpc: failed to unmarshal the received message: proto: cannot parse invalid wire-format data"
    );

    public static Status ToStatus(this CallStatus status) => new((StatusCode)status.Code, status.Text);

    public static CallStatus ToCallStatus(this Status status) => new((CallCode)status.StatusCode, status.Detail);
}
