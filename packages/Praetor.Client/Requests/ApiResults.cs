namespace Praetor.Client;

/// <summary>Decodes responses, and keeps what their headers say.</summary>
internal static class ApiResults
{
    public static Task<QueryResult<T>> QueryAsync<T>(
        this ApiTransport transport,
        ApiRequest request,
        CancellationToken cancellationToken
    ) => transport.SendAsync(request, cancellationToken).SelectAsync(body => ApiJson.Decode<T>(body));

    public static async Task<WriteResult> WriteAsync(
        this ApiTransport transport,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        await transport.SendAsync(request, cancellationToken).ConfigureAwait(false);
        return new();
    }

    public static async Task<ConditionalWriteResult> TryWriteAsync(
        this ApiTransport transport,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        var response = await transport.QueryAsync<bool>(request, cancellationToken).ConfigureAwait(false);
        return new() { IsApplied = response.Value };
    }

    /// <summary>An endpoint reports a missing object with status 404, the body <c>null</c>, or an error code.</summary>
    public static async Task<QueryResult<T?>> FindAsync<T>(
        this ApiTransport transport,
        ApiRequest request,
        CancellationToken cancellationToken
    )
        where T : class
    {
        try
        {
            var response = await transport.SendAsync(request, cancellationToken).ConfigureAwait(false);
            return response.WithValue(IsNull(response.Value) ? null : ApiJson.Decode<T>(response.Value));
        }
        catch (PraetorException failure) when (failure.IsMissingObject)
        {
            return new(null, 0);
        }
    }

    public static async Task<QueryResult<IReadOnlyList<T>>> ListAsync<T>(
        this ApiTransport transport,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        var response = await transport.SendAsync(request, cancellationToken).ConfigureAwait(false);

        // Go writes some empty lists as null.
        var items = IsNull(response.Value) ? [] : ApiJson.Decode<T[]>(response.Value);
        return Array.Exists(items, it => it is null)
            ? throw ApiJson.CreateUnreadableError("An item is null.")
            : response.WithValue<IReadOnlyList<T>>(items);
    }

    public static async Task<QueryResult<TOther>> SelectAsync<T, TOther>(
        this Task<QueryResult<T>> call,
        Func<T, TOther> select
    )
    {
        var result = await call.ConfigureAwait(false);
        return result.WithValue(select(result.Value));
    }

    public static async Task<T> ValueAsync<T>(this Task<QueryResult<T>> call) =>
        (await call.ConfigureAwait(false)).Value;

    private static bool IsNull(byte[]? body) => body is null || body.AsSpan().StartsWith("null"u8);
}
