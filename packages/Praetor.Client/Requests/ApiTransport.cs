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
    private readonly (string? Token, string? File) _token = options.ResolveToken();
    private readonly string? _datacenter = options.Datacenter;
    private readonly TimeSpan _timeout =
        options.Timeout > TimeSpan.Zero
            ? options.Timeout
            : throw new ArgumentException("The timeout must be positive.", nameof(options));
    private readonly string? _serverName = options.Tls.ResolveServerName();
    private int _current;
    private long _quietUntil;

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
            try
            {
                return await RequestAsync(_agents[agent], request, cancellationToken).ConfigureAwait(false);
            }
            catch (PraetorException failure)
            {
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
        var (level, now) = (LogLevel.Debug, Environment.TickCount64);
        if ((failure.IsOutage || failure is PraetorDeniedException) && now >= Volatile.Read(ref _quietUntil))
        {
            Volatile.Write(ref _quietUntil, now + 60_000);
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
        var token = request.Options?.Token ?? await ReadTokenAsync(cancellationToken).ConfigureAwait(false);
        if (token.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            throw new PraetorDeniedException("The token is not one line of ASCII.");
        }

        var timeout = request.TimeoutWith(_timeout);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        using var message = request.ToMessage(agent, _datacenter, token);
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
            return token.Length > 0 ? token : throw new IOException($"{_token.File} is empty.");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new PraetorDeniedException($"The token file cannot be read: {failure.Message}", failure);
        }
    }

    [LoggerMessage(EventId = 1, Message = "A call failed: route={Route} agent={Agent} error={Error}")]
    private static partial void LogFailed(ILogger logger, LogLevel level, string route, string agent, string error);
}
