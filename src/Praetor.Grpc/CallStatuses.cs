using Grpc.Core;
using Praetor.Model.Subscriptions;

namespace Praetor.Grpc;

/// <summary>The statuses that several services and the server itself end calls with.</summary>
internal static class CallStatuses
{
    /// <summary>
    /// For a request that is cut off, compressed, too long or no message. The text is that of Go's library.
    /// </summary>
    public static readonly Status Malformed = new(
        StatusCode.Internal,
        "grpc: failed to unmarshal the received message: proto: cannot parse invalid wire-format data"
    );

    public static Status ToStatus(this CallStatus status) => new((StatusCode)status.Code, status.Text);

    public static CallStatus ToCallStatus(this Status status) => new((CallCode)status.StatusCode, status.Detail);
}
