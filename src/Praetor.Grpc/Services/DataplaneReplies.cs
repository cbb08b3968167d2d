using Grpc.Core;
using Praetor.Model.Rpc;

namespace Praetor.Grpc.Services;

/// <summary>Turns a server's results into the replies and statuses of the services for dataplanes.</summary>
internal static class DataplaneReplies
{
    /// <exception cref="RpcException">The result is an error.</exception>
    public static T OrThrow<T>(this RpcResult<T> result) =>
        result.TryGet(out var value, out var error) ? value : throw ToException(error);

    /// <summary>Sends a message for each value, until an error ends the call.</summary>
    public static async Task SendEachAsync<T, TMessage>(
        this IServerStreamWriter<TMessage> replies,
        IAsyncEnumerable<RpcResult<T>> results,
        Func<T, TMessage> messageOf,
        CancellationToken cancellationToken
    )
    {
        await foreach (var result in results.WithCancellation(cancellationToken))
        {
            await replies.WriteAsync(messageOf(result.OrThrow()), cancellationToken);
        }
    }

    /// <summary>
    /// After ResourceExhausted a client tries another server, and after Unavailable the same one again.
    /// </summary>
    public static RpcException ToException(RpcError error)
    {
        var code = (error.Kind, error.Code) switch
        {
            (_, RpcErrorCode.TokenNotFound) => StatusCode.Unauthenticated,
            (_, RpcErrorCode.FeatureDisabled) => StatusCode.FailedPrecondition,
            (_, RpcErrorCode.LeaderRateLimited or RpcErrorCode.NotReady) => StatusCode.Unavailable,
            (RpcErrorKind.LeaderUnavailable or RpcErrorKind.Unavailable, _) => StatusCode.Unavailable,
            (RpcErrorKind.RateLimited, _) => StatusCode.ResourceExhausted,
            (RpcErrorKind.PermissionDenied, _) => StatusCode.PermissionDenied,
            (RpcErrorKind.NotFound, _) => StatusCode.NotFound,
            (RpcErrorKind.Other, _) => StatusCode.InvalidArgument,
            _ => StatusCode.Internal,
        };
        return new RpcException(new Status(code, error.OriginalText));
    }
}
