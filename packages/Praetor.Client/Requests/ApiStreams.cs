using System.Runtime.CompilerServices;
using System.Text.Json;

namespace Praetor.Client;

/// <summary>Reads responses that are too long to buffer. A call fails over only until its response begins.</summary>
internal static class ApiStreams
{
    private const int ChunkBytes = 64 * 1024;

    // The metrics of a large server are a few megabytes. A longer item fails the call.
    private const int ItemBytesMax = 64 * 1024 * 1024;

    /// <summary>Copies the response body, and returns the index. The timeout applies to each read.</summary>
    public static async Task<ulong> DownloadAsync(
        this ApiTransport transport,
        ApiRequest request,
        Stream destination,
        CancellationToken cancellationToken
    )
    {
        var response = await OpenAsync(transport, request, cancellationToken).ConfigureAwait(false);
        using (var body = response.Value)
        {
            var timeout = request.TimeoutWith(Timeout.InfiniteTimeSpan);
            var buffer = new byte[ChunkBytes];
            while (await ReadAsync(body, buffer, timeout, cancellationToken).ConfigureAwait(false) is > 0 and var read)
            {
                await destination.WriteAsync(buffer.AsMemory(0, read), cancellationToken).ConfigureAwait(false);
            }
        }

        return response.Index;
    }

    /// <summary>
    /// Splits the response body into items. <paramref name="lengthOfFirst"/> is 0 for an incomplete item.
    /// </summary>
    public static async IAsyncEnumerable<T> StreamAsync<T>(
        this ApiTransport transport,
        ApiRequest request,
        Func<ReadOnlyMemory<byte>, int> lengthOfFirst,
        Func<ReadOnlyMemory<byte>, T> decode,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var body = (await OpenAsync(transport, request, cancellationToken).ConfigureAwait(false)).Value;
        await foreach (
            var item in SplitAsync(body, lengthOfFirst, Timeout.InfiniteTimeSpan, cancellationToken)
                .ConfigureAwait(false)
        )
        {
            yield return decode(item);
        }
    }

    /// <summary>Each item is valid until the next one is requested. The timeout applies to each read.</summary>
    public static async IAsyncEnumerable<ReadOnlyMemory<byte>> SplitAsync(
        Stream body,
        Func<ReadOnlyMemory<byte>, int> lengthOfFirst,
        TimeSpan timeout,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var buffer = new byte[ChunkBytes];
        var filled = 0;
        while (
            await ReadAsync(body, buffer.AsMemory(filled), timeout, cancellationToken).ConfigureAwait(false)
                is > 0
                    and var read
        )
        {
            var rest = buffer.AsMemory(0, filled + read);
            while (lengthOfFirst(rest) is > 0 and var length)
            {
                yield return rest[..length];
                rest = rest[length..];
            }

            rest.CopyTo(buffer);
            filled = rest.Length;
            if (filled == ItemBytesMax)
            {
                throw ApiJson.CreateUnreadableError($"An item of the stream exceeds {ItemBytesMax} bytes.");
            }

            if (filled == buffer.Length)
            {
                Array.Resize(ref buffer, filled * 2);
            }
        }
    }

    public static int MeasureJson(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            var reader = new Utf8JsonReader(bytes.Span, isFinalBlock: false, default);
            return reader.Read() && reader.TrySkip() ? (int)reader.BytesConsumed : 0;
        }
        catch (JsonException failure)
        {
            throw ApiJson.CreateUnreadableError(failure.Message, failure);
        }
    }

    public static async Task<QueryResult<Stream>> OpenAsync(
        ApiTransport transport,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        HttpContent? content = null;
        var result = await transport
            .SendAsync(request with { Download = it => content = it }, cancellationToken)
            .ConfigureAwait(false);
        // A successful call has set the content. The stream must reach the caller, who closes it.
        return result.WithValue(await content!.ReadAsStreamAsync(CancellationToken.None).ConfigureAwait(false));
    }

    private static async Task<int> ReadAsync(
        Stream body,
        Memory<byte> buffer,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        try
        {
            return await body.ReadAsync(buffer, deadline.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is IOException or HttpRequestException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var reason = deadline.IsCancellationRequested ? $"no data arrived for {timeout}." : failure.Message;
            throw new PraetorUnreachableException($"The agent's response was interrupted: {reason}", failure);
        }
    }
}
