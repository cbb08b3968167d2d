using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Serialization.Metadata;
using Microsoft.Extensions.Logging;

namespace Praetor.Client;

/// <summary>
/// Sends calls: chooses the agent and the token, bounds the time, and turns every failure into a
/// <see cref="PraetorException"/>.
/// </summary>
internal sealed partial class ApiTransport(Func<HttpClient> http, PraetorClientOptions options, ILogger logger)
{
    private static readonly ActivitySource Activities = new(PraetorClient.Name);

    private readonly Uri[] _agents = options.ResolveAddresses();
    private readonly TokenSource _token = options.ResolveToken();
    private readonly string? _datacenter = options.Datacenter;
    private readonly TimeSpan _timeout =
        options.Timeout > TimeSpan.Zero
            ? options.Timeout
            : throw new ArgumentException("The timeout must be positive.", nameof(options));
    private readonly string? _serverName = options.Tls.ResolveServerName();
    private int _current;
    private long _quietUntil;

    public ILogger Logger => logger;

    public TimeProvider Time { get; } = options.TimeProvider ?? TimeProvider.System;

    public ClientMetrics Metrics { get; init; } = ClientMetrics.Shared;

    public static void Configure(HttpClient client)
    {
        client.Timeout = Timeout.InfiniteTimeSpan;
        // The headers from ConfigureHttpClientDefaults are meant for other servers, and may contain secrets.
        client.DefaultRequestHeaders.Clear();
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
        var reply = await SendAsync(request, cancellationToken).ConfigureAwait(false);
        // Go writes some empty lists as null.
        var isEmpty = reply.Value is null || reply.Value.AsSpan().StartsWith("null"u8);
        var items = isEmpty ? [] : ApiJson.Decode(reply.Value, type);
        return Array.Exists(items, it => it is null)
            ? throw new PraetorUnreachableException("The agent's response cannot be read: an item is null.")
            : reply.With<IReadOnlyList<T>>(items);
    }

    /// <summary>Returns the response body. It is null if the request allows a missing object, and gets a 404.</summary>
    public async Task<QueryResult<byte[]?>> SendAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        using var activity = Activities.StartActivity($"{request.Method} /v1/{request.Route}", ActivityKind.Client);
        var first = request.IsLocal ? 0 : Volatile.Read(ref _current);
        for (var attempt = 0; ; attempt++)
        {
            var agent = (first + attempt) % _agents.Length;
            activity?.SetTag("server.address", _agents[agent].Host).SetTag("server.port", _agents[agent].Port);
            var started = Time.GetTimestamp();
            try
            {
                var response = await RequestAsync(_agents[agent], request, cancellationToken).ConfigureAwait(false);
                Metrics.RecordRequest(request, Time.GetElapsedTime(started), null);
                if (attempt > 0)
                {
                    Interlocked.CompareExchange(ref _current, agent, first);
                }

                return response;
            }
            catch (PraetorException failure)
            {
                Metrics.RecordRequest(request, Time.GetElapsedTime(started), failure);
                Log(request, _agents[agent], failure);
                if (IsFaultOfAgent(request, failure))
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

    /// <summary>Logs a warning at most once a minute, because a failover or a retry would hide the failure.</summary>
    private void Log(ApiRequest request, Uri agent, PraetorException failure)
    {
        var (level, now) = (LogLevel.Debug, Time.GetTimestamp());
        if (
            (failure.IsOutage || failure is PraetorDeniedException or PraetorConnectionLimitException)
            && now >= Volatile.Read(ref _quietUntil)
        )
        {
            Volatile.Write(ref _quietUntil, now + (60 * Time.TimestampFrequency));
            level = LogLevel.Warning;
        }

        LogFailed(logger, level, request.Route, agent.Authority, failure.Message);
    }

    /// <summary>
    /// Whether later requests should go to the next agent. The servers also report many errors of a single request with
    /// status 500, such as an unknown datacenter.
    /// </summary>
    private static bool IsFaultOfAgent(ApiRequest request, PraetorException failure) =>
        failure.IsOutage
        && request.Options?.Datacenter is null
        && failure is PraetorNoLeaderException or { StatusCode: not HttpStatusCode.InternalServerError };

    private static bool MayRepeat(ApiRequest request, PraetorException failure)
    {
        var wasNotSent =
            failure.InnerException is HttpRequestException
            {
                HttpRequestError: HttpRequestError.ConnectionError
                    or HttpRequestError.NameResolutionError
                    or HttpRequestError.SecureConnectionError
            };
        return !request.IsLocal && failure.IsOutage && (request.Method == HttpMethod.Get || wasNotSent);
    }

    private async Task<QueryResult<byte[]?>> RequestAsync(
        Uri agent,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        var token = request.Options?.Token ?? await _token.ReadAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            return await RequestAsync(agent, request, token, cancellationToken).ConfigureAwait(false);
        }
        catch (PraetorDeniedException) when (request is { Upload: null, Options: null or { Token: null } })
        {
            // A blocking query can outlive its token. A denied request has changed nothing, so it can be repeated.
            var rotated = await _token.ReadAsync(cancellationToken).ConfigureAwait(false);
            if (rotated == token)
            {
                throw;
            }

            return await RequestAsync(agent, request, rotated, cancellationToken).ConfigureAwait(false);
        }
    }

    private Task<QueryResult<byte[]?>> RequestAsync(
        Uri agent,
        ApiRequest request,
        string? token,
        CancellationToken cancellationToken
    )
    {
        if (token.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            throw new PraetorDeniedException("The token is not one line of ASCII.");
        }

        var pool = ConnectionPools.Choose(request);
        return
            pool == ConnectionPool.Requests
            && request.Method == HttpMethod.Get
            && request.Options is QueryOptions { IsWaiting: true } query
            ? RequestBlockingAsync(agent, request, query, token, cancellationToken)
            : ExchangeAsync(agent, request, token, pool, cancellationToken);
    }

    private async Task<QueryResult<byte[]?>> ExchangeAsync(
        Uri agent,
        ApiRequest request,
        string? token,
        ConnectionPool pool,
        CancellationToken cancellationToken
    )
    {
        var timeout = request.TimeoutWith(_timeout);
        using var timer = new CancellationTokenSource(timeout, Time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timer.Token);
        using var message = request.ToMessage(agent, _datacenter, token);
        message.Options.Set(ConnectionPools.Key, pool);
        // The handler expects this name in the certificate.
        message.Headers.Host = agent.Scheme == "https" ? _serverName : null;
        try
        {
            using var response = await http()
                .SendAsync(message, HttpCompletionOption.ResponseHeadersRead, deadline.Token)
                .ConfigureAwait(false);
            return await ApiResponse.ReadAsync(request, response, deadline.Token).ConfigureAwait(false);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or SocketException)
        {
            throw new PraetorUnreachableException(
                $"The agent at {agent.Authority} cannot be reached: {failure.GetBaseException().Message}",
                failure
            );
        }
        catch (OperationCanceledException late)
        {
            cancellationToken.ThrowIfCancellationRequested();
            throw new PraetorUnreachableException(
                $"The agent at {agent.Authority} did not respond within {timeout}. Check that it runs and has a leader.",
                late
            );
        }
    }

    [LoggerMessage(EventId = 1, Message = "A call failed: route={Route} agent={Agent} error={Error}")]
    private static partial void LogFailed(ILogger logger, LogLevel level, string route, string agent, string error);
}
