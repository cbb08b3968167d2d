using System.Globalization;
using System.Net;
using System.Text;

namespace Praetor.Client;

/// <summary>Reads a response within limits, and tells an agent's from that of a proxy or another program.</summary>
internal static class ApiResponse
{
    // 500 values of the largest size. A longer response fails the call.
    private const int ResponseBytesMax = 384 * 1024 * 1024;

    // An agent's errors are a line; a proxy's page is cut.
    private const int ErrorBytesMax = 4096;

    // A transaction can report an error for each of its 128 operations.
    private const int RollbackBytesMax = 64 * 1024;

    public static async Task<QueryResult<byte[]?>> ReadAsync(
        ApiRequest request,
        HttpResponseMessage response,
        CancellationToken cancellationToken
    )
    {
        var isResult = response.IsSuccessStatusCode || ReportsBadHealth(request, response);
        var isDownload = isResult && request.Download is not null;
        var body = isDownload ? [] : await ReadBodyAsync(response, isResult, cancellationToken).ConfigureAwait(false);
        if (LacksEndpoint(request, response, body))
        {
            throw new PraetorException($"The agent does not have the endpoint /v1/{request.Route}. Check its version.")
            {
                StatusCode = response.StatusCode,
                ErrorCode = PraetorErrorCode.UnknownMethod,
            };
        }

        if (IsForeign(request, response, body))
        {
            throw new HttpRequestException($"Something else responded, with status {(int)response.StatusCode}.");
        }

        var isAbsent = (request.MayBeAbsent || request.MayBeNotFound) && response.StatusCode == HttpStatusCode.NotFound;
        if (!isResult && !isAbsent)
        {
            throw ApiErrors.Create(
                response.StatusCode,
                Header("X-Praetor-Error"),
                Encoding.UTF8.GetString(body).Trim()
            );
        }

        if (isDownload)
        {
            request.Download?.Invoke(response.Content);
            // Disposing of the response must not close the stream.
            response.Content = null;
        }

        var fingerprint = new HashCode();
        fingerprint.AddBytes(body);
        fingerprint.Add(Header("X-Consul-Results-Filtered-By-ACLs"));
        var lastContact = TimeSpan.FromMilliseconds(Math.Min(Number("X-Consul-LastContact"), uint.MaxValue));

        // A cached response repeats old headers. In a blocking query, the streaming backend never reports a leader.
        var describesServer =
            Header("X-Cache") is null
            && !(Header("X-Consul-Query-Backend") == "streaming" && request.Options is QueryOptions { WaitIndex: > 0 });
        return new(isAbsent ? null : body, Number("X-Consul-Index"))
        {
            KnownLeader = Header("X-Consul-KnownLeader") == "true",
            LastContact = lastContact,

            IsOutdated = describesServer && IsOutdated(Header("X-Consul-KnownLeader") != "false", lastContact),
            IsFilteredByAcls = Header("X-Consul-Results-Filtered-By-ACLs") == "true",
            CacheAge = Header("X-Cache") == "HIT" ? response.Headers.Age ?? TimeSpan.Zero : null,
            Fingerprint = fingerprint.ToHashCode(),
        };

        string? Header(string name) => response.Headers.TryGetValues(name, out var values) ? values.First() : null;
        ulong Number(string name) =>
            ulong.TryParse(Header(name), CultureInfo.InvariantCulture, out var number) ? number : 0;
    }

    /// <summary>A follower normally hears from the leader several times a second.</summary>
    public static bool IsOutdated(bool knowsLeader, TimeSpan lastContact) =>
        !knowsLeader || lastContact > TimeSpan.FromSeconds(10);

    private static bool LacksEndpoint(ApiRequest request, HttpResponseMessage response, ReadOnlySpan<byte> body) =>
        (int)response.StatusCode switch
        {
            200 or 404 when request.IsChangeStream => response.Content.Headers.ContentType?.MediaType
                != "text/event-stream",
            404 when request is { IsInEveryVersion: false, IsRaw: false, MayBeAbsent: false } => (
                body.IsEmpty && !request.MayBeNotFound
            ) || body.StartsWith("Invalid URL path"u8),
            _ => false,
        };

    private static bool ReportsBadHealth(ApiRequest request, HttpResponseMessage response) =>
        request.HasHealthAsStatus
        && response.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable
        && response.Content.Headers.ContentType?.MediaType == "application/json";

    /// <summary>
    /// Such a response does not say that keys were deleted, that a session has ended or that a write was applied.
    /// </summary>
    private static bool IsForeign(ApiRequest request, HttpResponseMessage response, ReadOnlySpan<byte> body) =>
        (int)response.StatusCode switch
        {
            200 or 404 when request.Download is not null || request.MayBeNotFound => response
                .Content
                .Headers
                .ContentType
                ?.MediaType == "text/html",
            200 when !request.IsRaw && body.TrimStart(" \r\n"u8).StartsWith("<"u8) => true,
            200 or 404 when request.MayBeAbsent => !response.Headers.Contains("X-Consul-Index"),
            404 => !request.HasPlainNotFound && !body.StartsWith("Session id "u8),
            _ => false,
        };

    private static async Task<byte[]> ReadBodyAsync(
        HttpResponseMessage response,
        bool isResult,
        CancellationToken cancellationToken
    )
    {
        if (isResult)
        {
            // .NET 8 takes no token here. Disposing of the response ends the reading.
#pragma warning disable CA2016
            await response
                .Content.LoadIntoBufferAsync(ResponseBytesMax)
                .WaitAsync(cancellationToken)
                .ConfigureAwait(false);
#pragma warning restore CA2016
            return await response.Content.ReadAsByteArrayAsync(cancellationToken).ConfigureAwait(false);
        }

        var text = new byte[response.StatusCode == HttpStatusCode.Conflict ? RollbackBytesMax : ErrorBytesMax];
        var stream = await response.Content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);
        var length = await stream
            .ReadAtLeastAsync(text, text.Length, throwOnEndOfStream: false, cancellationToken)
            .ConfigureAwait(false);
        return text[..length];
    }
}
