using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.Logging;

namespace Praetor.Client;

/// <summary>Sends calls: chooses the agent and the token, bounds the time, and turns every failure into a <see cref="PraetorException"/>.</summary>
internal sealed partial class ApiTransport(Func<HttpClient> http, PraetorClientOptions options, ILogger logger)
{
    // 500 values of the largest size. A longer answer fails the call.
    private const int AnswerBytesMax = 384 * 1024 * 1024;

    // An agent's errors are a line; a proxy's page is cut.
    private const int ErrorBytesMax = 4096;

    private static readonly ActivitySource Activities = new(PraetorClient.Name);

    private readonly Uri[] _agents = options.ResolveAddresses();
    private readonly (string? Token, string? File) _token = options.ResolveToken();
    private readonly string? _datacenter = options.Datacenter;
    private readonly TimeSpan _timeout =
        options.Timeout > TimeSpan.Zero
            ? options.Timeout
            : throw new ArgumentException("The timeout must be positive.", nameof(options));
    private int _current;

    public static void Configure(HttpClient client)
    {
        client.Timeout = Timeout.InfiniteTimeSpan;
        client.MaxResponseContentBufferSize = AnswerBytesMax;
    }

    public async Task<T> ReadAsync<T>(ApiRequest request, JsonTypeInfo<T> type, CancellationToken cancellationToken) =>
        ApiJson.Decode((await SendAsync(request, cancellationToken).ConfigureAwait(false)).Value, type);

    public async Task<string> CreateAsync(ApiRequest request, CancellationToken cancellationToken) =>
        (await ReadAsync(request, ApiJson.Default.Created, cancellationToken).ConfigureAwait(false)).Id;

    public async Task<QueryResult<IReadOnlyList<T>>> ListAsync<T>(
        ApiRequest request,
        JsonTypeInfo<T[]> type,
        CancellationToken cancellationToken
    )
    {
        var answer = await SendAsync(request, cancellationToken).ConfigureAwait(false);
        // Go writes some empty lists as null.
        var isEmpty = answer.Value is null || answer.Value.AsSpan().StartsWith("null"u8);
        return answer.With<IReadOnlyList<T>>(isEmpty ? [] : ApiJson.Decode(answer.Value, type));
    }

    /// <summary>Returns the body of the answer; null for something that may be absent, and is.</summary>
    public async Task<QueryResult<byte[]?>> SendAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        using var activity = Activities.StartActivity($"{request.Method} /v1/{request.Route}", ActivityKind.Client);
        var first = request.IsLocal ? 0 : Volatile.Read(ref _current);
        for (var attempt = 0; ; attempt++)
        {
            var agent = (first + attempt) % _agents.Length;
            activity?.SetTag("server.address", _agents[agent].Host).SetTag("server.port", _agents[agent].Port);
            try
            {
                return await AskAsync(_agents[agent], request, cancellationToken).ConfigureAwait(false);
            }
            catch (PraetorException failure)
            {
                LogFailed(logger, request.Route, _agents[agent].Authority, failure.Message);
                if (failure.IsTransient)
                {
                    Interlocked.CompareExchange(ref _current, (agent + 1) % _agents.Length, agent);
                }

                if (attempt + 1 == _agents.Length || !MayRepeat(request, failure))
                {
                    activity?.SetStatus(ActivityStatusCode.Error).SetTag("error.type", failure.GetType().Name);
                    throw;
                }

                // Another agent may have a lower index, and would wait although its data differs.
                request = request with
                {
                    Options = (request.Options as QueryOptions)?.After(0) ?? request.Options,
                };
            }
        }
    }

    private static bool MayRepeat(ApiRequest request, PraetorException failure)
    {
        var wasNotSent =
            failure.InnerException is HttpRequestException
            {
                HttpRequestError: HttpRequestError.ConnectionError
                    or HttpRequestError.NameResolutionError
                    or HttpRequestError.SecureConnectionError
            };
        return !request.IsLocal && failure.IsTransient && (request.Method == HttpMethod.Get || wasNotSent);
    }

    private async Task<QueryResult<byte[]?>> AskAsync(
        Uri agent,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        var token = request.Options?.Token ?? await ReadTokenAsync(cancellationToken).ConfigureAwait(false);
        if (token.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            throw new PraetorDeniedException("The token is not one line of ASCII.");
        }

        // The agent adds up to a sixteenth to a wait.
        var timeout = (request.Options?.Timeout ?? _timeout) + (request.Wait ?? TimeSpan.Zero) * 17 / 16;
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        using var message = request.ToMessage(agent, _datacenter, token);
        try
        {
            using var response = await http().SendAsync(message, deadline.Token).ConfigureAwait(false);
            return ResultOf(
                request,
                response,
                await response.Content.ReadAsByteArrayAsync(deadline.Token).ConfigureAwait(false)
            );
        }
        catch (Exception failure)
            when (failure is HttpRequestException or IOException or System.Net.Sockets.SocketException)
        {
            throw new PraetorUnreachableException(
                $"The agent at {agent.Authority} cannot be reached: {failure.Message}",
                failure
            );
        }
        catch (OperationCanceledException late)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new PraetorUnreachableException(
                $"The agent at {agent.Authority} did not answer within {timeout}.",
                late
            );
        }
    }

    private async Task<string?> ReadTokenAsync(CancellationToken cancellationToken)
    {
        if (string.IsNullOrEmpty(_token.File))
        {
            return _token.Token;
        }

        try
        {
            var token = (await File.ReadAllTextAsync(_token.File, cancellationToken).ConfigureAwait(false)).Trim();
            // The file is being rewritten. Without a token the call would succeed, with empty lists.
            return token.Length > 0
                ? token
                : throw new PraetorDeniedException($"The token file {_token.File} is empty.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new PraetorDeniedException($"The token file cannot be read: {failure.Message}", failure);
        }
    }

    private static QueryResult<byte[]?> ResultOf(ApiRequest request, HttpResponseMessage response, byte[] body)
    {
        // A 404 without an index comes from a proxy or another program, and does not say that keys were deleted.
        var isAbsent =
            request.MayBeAbsent
            && response.StatusCode == HttpStatusCode.NotFound
            && Header("X-Consul-Index") is not null;
        if (!response.IsSuccessStatusCode && !isAbsent)
        {
            throw PraetorException.Of(
                response.StatusCode,
                Encoding.UTF8.GetString(body, 0, Math.Min(body.Length, ErrorBytesMax)).Trim()
            );
        }

        return new(isAbsent ? null : body, Number("X-Consul-Index"))
        {
            KnownLeader = Header("X-Consul-KnownLeader") == "true",
            LastContact = TimeSpan.FromMilliseconds(Math.Min(Number("X-Consul-LastContact"), uint.MaxValue)),
            IsFilteredByAcls = Header("X-Consul-Results-Filtered-By-ACLs") == "true",
        };

        string? Header(string name) => response.Headers.TryGetValues(name, out var values) ? values.First() : null;
        ulong Number(string name) =>
            ulong.TryParse(Header(name), CultureInfo.InvariantCulture, out var number) ? number : 0;
    }

    [LoggerMessage(1, LogLevel.Debug, "A call failed: route={Route} agent={Agent} error={Error}")]
    private static partial void LogFailed(ILogger logger, string route, string agent, string error);
}
