using Microsoft.AspNetCore.Http;
using Praetor.Foundation.Limits;
using Praetor.Model.Rpc;

namespace Praetor.Http.Exchanges;

/// <summary>
/// Converts a server's error to an HTTP response. Each kind of error gets the same status code as in Consul.
/// </summary>
internal static class ErrorResponses
{
    public static ValueTask RespondWithErrorAsync(this ApiExchange exchange, RpcError error)
    {
        exchange.Denial = error.Kind == RpcErrorKind.PermissionDenied ? error : null;
        return exchange.RespondWithErrorAsync(ToStatusCode(error), error);
    }

    /// <summary>Responds to a write with its error, or with the JSON value <c>true</c> if there is none.</summary>
    public static ValueTask RespondWithErrorOrTrueAsync(this ApiExchange exchange, RpcError? error) =>
        error is null ? exchange.RespondWithJsonAsync(true) : exchange.RespondWithErrorAsync(error);

    /// <summary>
    /// Responds with an error and its code. Status 429 also gets <c>Retry-After</c> (RFC 6585, section 4).
    /// </summary>
    public static ValueTask RespondWithErrorAsync(this ApiExchange exchange, int status, RpcError error)
    {
        exchange.Headers[ErrorCodes.Header] = error.Code.Name;

        // Vault, Patroni and `consul lock` retry status 500, but give up their lock at the first 429 or 503.
        if (
            error.Code == RpcErrorCode.Overloaded
            && (exchange.Kind.IsVital || exchange.Route?.MayKeepLock(exchange) == true)
        )
        {
            status = StatusCodes.Status500InternalServerError;
        }

        if (status == StatusCodes.Status429TooManyRequests)
        {
            exchange.Headers.RetryAfter = "1";
        }

        return exchange.RespondWithTextAsync(status, error.TextWithAdvice);
    }

    /// <summary>
    /// Returns the code of a text response that has only a status, or null if the status is not that of an error. The
    /// health endpoints use 429 and 503 to report a service's health.
    /// </summary>
    public static RpcErrorCode? FindDefaultCode(int status) =>
        status switch
        {
            StatusCodes.Status400BadRequest or StatusCodes.Status405MethodNotAllowed => RpcErrorCode.Invalid,

            StatusCodes.Status403Forbidden => RpcErrorCode.PermissionDenied,
            StatusCodes.Status404NotFound => RpcErrorCode.NotFound,
            StatusCodes.Status413PayloadTooLarge => RpcErrorCode.TooLarge,
            StatusCodes.Status500InternalServerError => RpcErrorCode.Unknown,
            _ => null,
        };

    /// <summary>Responds with status 400 and a text.</summary>
    public static ValueTask RespondBadRequestAsync(this ApiExchange exchange, string text) =>
        exchange.RespondWithTextAsync(StatusCodes.Status400BadRequest, text);

    /// <summary>Responds with status 405 and the <c>Allow</c> header.</summary>
    public static ValueTask RespondNotAllowedAsync(this ApiExchange exchange, string allow)
    {
        exchange.Headers.Allow = allow;
        return exchange.RespondWithTextAsync(
            StatusCodes.Status405MethodNotAllowed,
            $"method {exchange.Method} not allowed"
        );
    }

    /// <summary>Responds with status 413, for a body that is larger than any legitimate client sends.</summary>
    public static ValueTask RespondTooLargeAsync(this ApiExchange exchange, RequestBody body, long lengthMax) =>
        exchange.RespondWithTextAsync(
            StatusCodes.Status413PayloadTooLarge,
            SizeLimits.Reject(
                body.DeclaredLength is { } length
                    ? $"Request body({length} bytes) too large, max size: {lengthMax} bytes."
                    : $"Request body too large, max size: {lengthMax} bytes."
            )
        );

    private static int ToStatusCode(RpcError error) =>
        error.Kind switch
        {
            RpcErrorKind.PermissionDenied => StatusCodes.Status403Forbidden,
            RpcErrorKind.NotFound => StatusCodes.Status404NotFound,
            // A retry at another server would not help.
            RpcErrorKind.RateLimited when error.Code == RpcErrorCode.LeaderRateLimited =>
                StatusCodes.Status503ServiceUnavailable,
            RpcErrorKind.RateLimited => StatusCodes.Status429TooManyRequests,
            _ => StatusCodes.Status500InternalServerError,
        };
}
