using System.Text.Json.Serialization.Metadata;

namespace Praetor.Client;

/// <summary>Decodes responses, and keeps what their headers say.</summary>
internal static class ApiResults
{
    public static Task<QueryResult<T>> QueryAsync<T>(
        this ApiTransport transport,
        ApiRequest request,
        JsonTypeInfo<T> type,
        CancellationToken cancellationToken
    ) => transport.SendAsync(request, cancellationToken).SelectAsync(body => ApiJson.Decode(body, type));

    /// <summary>Some endpoints report a missing object with status 404, and others with the body <c>null</c>.</summary>
    public static Task<QueryResult<T?>> FindAsync<T>(
        this ApiTransport transport,
        ApiRequest request,
        JsonTypeInfo<T> type,
        CancellationToken cancellationToken
    )
        where T : class =>
        transport
            .SendAsync(request, cancellationToken)
            .SelectAsync(body =>
                body is null || body.AsSpan().StartsWith("null"u8) ? null : ApiJson.Decode(body, type)
            );

    public static async Task<QueryResult<TOther>> SelectAsync<T, TOther>(
        this Task<QueryResult<T>> call,
        Func<T, TOther> select
    )
    {
        var result = await call.ConfigureAwait(false);
        return result.With(select(result.Value));
    }

    public static async Task<T> ValueAsync<T>(this Task<QueryResult<T>> call) =>
        (await call.ConfigureAwait(false)).Value;
}
