using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace Praetor.Client;

/// <summary>
/// Sends calls: chooses the agent and the token, bounds the time, and turns every failure into a
/// <see cref="PraetorException"/>.
/// </summary>
internal sealed partial class ApiTransport(Func<HttpClient> http, PraetorClientOptions options)
{
    private static readonly ActivitySource Activities = new(PraetorClient.Name);
    private static readonly TimeSpan LoginMax = TimeSpan.FromSeconds(3);

    private readonly Uri[] _agents = options.ResolveAddresses();
    private readonly Uri[] _addresses = [.. options.GetAddresses()];
    private readonly TokenSource _token = options.ResolveToken();
    private readonly TimeSpan _timeout =
        options.Timeout > TimeSpan.Zero
            ? options.Timeout
            : throw new ArgumentException("The timeout must be positive.", nameof(options));
    private readonly string? _serverName = options.Tls.ResolveServerName();
    private int _current;
    private long _quietUntil;

    public string? Datacenter { get; } = options.Datacenter;

    public ILogger Logger { get; } = options.CreateLogger();

    public TimeProvider Time { get; } = options.TimeProvider ?? TimeProvider.System;

    public ClientMetrics Metrics { get; init; } = ClientMetrics.Shared;

    public static void Configure(HttpClient client)
    {
        client.Timeout = Timeout.InfiniteTimeSpan;
        // The headers from ConfigureHttpClientDefaults are meant for other servers, and may contain secrets.
        client.DefaultRequestHeaders.Clear();
    }

    public static NotSupportedException CreateMockError() =>
        new("This client was created for mocking. Override the method that is called.");

    public Task<string?> GetTokenAsync(CancellationToken cancellationToken) => _token.GetAsync(this, cancellationToken);

    /// <summary>Sends later requests to the next agent, unless they have already moved.</summary>
    public void Leave(int agent) => Interlocked.CompareExchange(ref _current, (agent + 1) % _agents.Length, agent);

    /// <summary>Returns the response body. It is null if the request allows a missing object, and gets a 404.</summary>
    public async Task<QueryResult<byte[]?>> SendAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        if (_token is LoginToken && request.Options?.Token is null)
        {
            // The login may leave an agent that hangs, so it comes before the choice of the agent.
            await GetTokenAsync(cancellationToken).ConfigureAwait(false);
        }

        using var activity = Activities.StartActivity($"{request.Method} /v1/{request.Route}", ActivityKind.Client);
        var first = ChooseAgent(request);
        var attempts = request.IsPinned ? 1 : _agents.Length;
        QueryResult<byte[]?>? outdated = null;
        for (var attempt = 0; attempt < attempts; attempt++)
        {
            var agent = (first + attempt) % _agents.Length;
            activity?.SetTag("server.address", _agents[agent].Host).SetTag("server.port", _agents[agent].Port);
            if (request.IsOwnLogin && _timeout > LoginMax)
            {
                // The last agent gets the whole timeout, so that a slow auth method still works.
                request = request with
                {
                    DefaultTimeout = attempt + 1 < attempts ? LoginMax : null,
                };
            }

            try
            {
                var response = await AttemptAsync(agent, request, cancellationToken).ConfigureAwait(false);
                if (!response.IsOutdated || !IsStaleRead(request))
                {
                    Interlocked.CompareExchange(ref _current, agent, first);
                    return response;
                }

                outdated ??= response;
            }
            catch (PraetorException failure)
            {
                if (outdated is null && (attempt + 1 == attempts || !MayRepeat(request, failure)))
                {
                    activity?.SetStatus(ActivityStatusCode.Error).SetTag("error.type", failure.GetType().Name);
                    throw;
                }
            }

            // Another agent may have a lower index, and would wait although its data differs.
            request = request with
            {
                Options = (request.Options as QueryOptions)?.After(0) ?? request.Options,
            };
        }

        return outdated!; // Without an outdated response, the last attempt has returned or thrown.
    }

    private int ChooseAgent(ApiRequest request)
    {
        if (request.Options?.AgentAddress is not { } address)
        {
            return request.IsLocal ? 0 : Volatile.Read(ref _current);
        }

        return Array.IndexOf(_addresses, address) is >= 0 and var index
            ? index
            : throw new ArgumentException($"AgentAddress must be one of the client's addresses, but is {address}.");
    }

    private static bool IsStaleRead(ApiRequest request) =>
        request.Method == HttpMethod.Get
        && request is { Download: null, Options: QueryOptions { Consistency: Consistency.Stale } };

    private async Task<QueryResult<byte[]?>> AttemptAsync(
        int agent,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        var started = Time.GetTimestamp();
        try
        {
            var response = await RequestAsync(_agents[agent], request, cancellationToken).ConfigureAwait(false);
            Metrics.RecordRequest(request, Time.GetElapsedTime(started), null);
            return response.WithAgent(agent);
        }
        catch (PraetorException failure)
        {
            Metrics.RecordRequest(request, Time.GetElapsedTime(started), failure);
            Log(request, _agents[agent], failure);
            if (IsFaultOfAgent(request, failure))
            {
                Leave(agent);
            }

            throw;
        }
    }

    /// <summary>Logs a warning at most once a minute, because a failover or a retry would hide the failure.</summary>
    private void Log(ApiRequest request, Uri agent, PraetorException failure)
    {
        var (level, now) = (LogLevel.Debug, Time.GetTimestamp());
        if (
            (
                failure.IsOutage
                // A lock repeats this request until it succeeds, so its caller never sees the failure.
                || request is { Route: "session/create", Options.IsRenewal: true }
                || failure is PraetorDeniedException { IsMissingObject: false } or PraetorConnectionLimitException
            )
            && now >= Volatile.Read(ref _quietUntil)
        )
        {
            Volatile.Write(ref _quietUntil, now + (60 * Time.TimestampFrequency));
            level = LogLevel.Warning;
        }

        LogFailed(Logger, level, request.Route, agent.Authority, failure.Message);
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
        var isUnchanged = wasNotSent || (failure.IsNotApplied && request.Upload is null);
        return failure.IsOutage && (request.Method == HttpMethod.Get || request.IsOwnLogin || isUnchanged);
    }

    private async Task<QueryResult<byte[]?>> RequestAsync(
        Uri agent,
        ApiRequest request,
        CancellationToken cancellationToken
    )
    {
        var token = request.Options?.Token ?? await GetTokenAsync(cancellationToken).ConfigureAwait(false);
        try
        {
            return await RequestAsync(agent, request, token, cancellationToken).ConfigureAwait(false);
        }
        catch (PraetorDeniedException denied)
        {
            if (denied.ErrorCode == PraetorErrorCode.TokenNotFound || request.Route is "acl/token/self")
            {
                _token.Reject(token);
            }

            if (request.Upload is not null || request.Options?.Token is not null)
            {
                throw;
            }

            // A blocking query can outlive its token. A denied request has changed nothing, so it can be repeated.
            var rotated = await GetTokenAsync(cancellationToken).ConfigureAwait(false);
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
        using var message = request.ToMessage(agent, Datacenter, token);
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
