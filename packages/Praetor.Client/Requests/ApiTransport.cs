using System.Diagnostics;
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
        // Those of ConfigureHttpClientDefaults are meant for others, and may have secrets.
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
            ? throw new PraetorUnreachableException("The agent's answer cannot be read: an item is null.")
            : reply.With<IReadOnlyList<T>>(items);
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
            var started = Time.GetTimestamp();
            try
            {
                var response = await RequestAsync(_agents[agent], request, cancellationToken).ConfigureAwait(false);
                Metrics.RecordRequest(request, Time.GetElapsedTime(started), null);
                return response;
            }
            catch (PraetorException failure)
            {
                Metrics.RecordRequest(request, Time.GetElapsedTime(started), failure);
                Log(request, _agents[agent], failure);
                if (failure.IsOutage)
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

    /// <summary>Warns once a minute of what a failover or a retry would hide.</summary>
    private void Log(ApiRequest request, Uri agent, PraetorException failure)
    {
        var (level, now) = (LogLevel.Debug, Time.GetTimestamp());
        if ((failure.IsOutage || failure is PraetorDeniedException) && now >= Volatile.Read(ref _quietUntil))
        {
            Volatile.Write(ref _quietUntil, now + (60 * Time.TimestampFrequency));
            level = LogLevel.Warning;
        }

        LogFailed(logger, level, request.Route, agent.Authority, failure.Message);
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
        return !request.IsLocal && failure.IsOutage && (request.Method == HttpMethod.Get || wasNotSent);
    }

    private async Task<QueryResult<byte[]?>> RequestAsync(
        Uri agent,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        var token = request.Options?.Token ?? await _token.ReadAsync(cancellationToken).ConfigureAwait(false);
        if (token.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            throw new PraetorDeniedException("The token is not one line of ASCII.");
        }

        if (request.Download is not null || request.Upload is not null)
        {
            return await ExchangeAsync(agent, request, token, ConnectionPool.Waiting, cancellationToken)
                .ConfigureAwait(false);
        }

        if (request.Method == HttpMethod.Get && request.Options is QueryOptions { IsWaiting: true } query)
        {
            return await RequestBlockingAsync(agent, request, query, token, cancellationToken).ConfigureAwait(false);
        }

        var isRenewal = request.Options is { IsRenewal: true } || request.Route is "agent/check/update/";
        var pool = isRenewal ? ConnectionPool.Renewals : ConnectionPool.Requests;
        return await ExchangeAsync(agent, request, token, pool, cancellationToken).ConfigureAwait(false);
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
        catch (Exception failure)
            when (failure is HttpRequestException or IOException or System.Net.Sockets.SocketException)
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
                $"The agent at {agent.Authority} did not answer within {timeout}.",
                late
            );
        }
    }

    [LoggerMessage(EventId = 1, Message = "A call failed: route={Route} agent={Agent} error={Error}")]
    private static partial void LogFailed(ILogger logger, LogLevel level, string route, string agent, string error);
}
